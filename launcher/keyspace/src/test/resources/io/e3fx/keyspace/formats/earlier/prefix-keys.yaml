port: "1"
db:
  host: "1"
? ""
: greeter:
    a: "1"

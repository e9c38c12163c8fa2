name: Bug report
description: Report something that e3fx does wrong. You can write in English or Chinese.
body:
  - type: textarea
    id: steps
    attributes:
      label: What happened?
      description: List your steps, what you expected, and what you saw. Remove passwords and private values.
    validations:
      required: true
  - type: textarea
    id: diagnostics
    attributes:
      label: Diagnostics
      description: >-
        In the app, choose **Help > Diagnostics > Copy diagnostics** and paste the text here. It has no keys, values, addresses or credentials.
        For a command, or if the app does not start, paste the output of `e3fx version` and name your system.
      render: text
    validations:
      required: true

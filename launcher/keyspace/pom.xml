<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.e3fx</groupId><artifactId>e3fx</artifactId><version>1.1.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>keyspace</artifactId>
  <name>e3fx keyspace</name>

  <properties>
    <!-- The tests that need a cluster are in the app. -->
    <test.forks>1</test.forks>
    <!-- The size limit of an imported key follows the heap. -->
    <test.argLine>-Xmx512m</test.argLine>
  </properties>

  <dependencies>
    <dependency><groupId>io.e3fx</groupId><artifactId>client</artifactId></dependency>
    <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
    <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId></dependency>
  </dependencies>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.e3fx</groupId><artifactId>e3fx</artifactId><version>1.12.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>snapshot</artifactId>
  <name>e3fx snapshot</name>

  <properties>
    <test.forks>1</test.forks>
    <!-- The memory cap of SnapshotFuzzTest. -->
    <test.argLine>-Xmx96m</test.argLine>
    <!-- These tests are short and log nothing. -->
    <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
  </properties>

  <dependencies>
    <dependency><groupId>io.e3fx</groupId><artifactId>base</artifactId></dependency>
    <dependency><groupId>io.e3fx</groupId><artifactId>messages</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></dependency>
  </dependencies>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.e3fx</groupId><artifactId>e3fx</artifactId><version>1.12.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>keyspace</artifactId>
  <name>e3fx keyspace</name>

  <properties>
    <test.forks>2</test.forks>
    <!-- The size limit of an imported key follows the heap. -->
    <test.argLine>-Xmx512m</test.argLine>
  </properties>

  <dependencies>
    <dependency><groupId>io.e3fx</groupId><artifactId>client</artifactId></dependency>
    <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId></dependency>
    <dependency><groupId>io.e3fx</groupId><artifactId>kubernetes</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
    <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId></dependency>
    <!-- The test kit, and the members that it runs. -->
    <dependency><groupId>io.e3fx</groupId><artifactId>client</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.e3fx</groupId><artifactId>node</artifactId><classifier>classes</classifier><scope>test</scope></dependency>
    <dependency><groupId>io.e3fx</groupId><artifactId>node</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>

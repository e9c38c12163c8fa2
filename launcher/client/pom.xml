<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.e3fx</groupId><artifactId>e3fx</artifactId><version>1.12.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>client</artifactId>
  <name>e3fx client</name>

  <properties>
    <test.forks>2</test.forks>
  </properties>

  <dependencies>
    <dependency><groupId>io.e3fx</groupId><artifactId>base</artifactId></dependency>
    <dependency><groupId>io.e3fx</groupId><artifactId>messages</artifactId></dependency>
    <dependency><groupId>io.e3fx</groupId><artifactId>snapshot</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-client-transport</artifactId></dependency>
    <!-- Exceptions report everything that Jetty logs. -->
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><scope>runtime</scope></dependency>
    <!-- The members that the test kit runs. -->
    <dependency><groupId>io.e3fx</groupId><artifactId>node</artifactId><classifier>classes</classifier><scope>test</scope></dependency>
    <dependency><groupId>io.e3fx</groupId><artifactId>node</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <!-- Its generated stubs serve as scripted gRPC servers. -->
    <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- The test kit, and the fakes and contracts that the launcher's tests use too. -->
            <id>test-kit</id>
            <goals><goal>test-jar</goal></goals>
            <configuration>
              <!-- Maven resolves this jar even with -Dmaven.test.skip, so it must exist, if only empty. -->
              <skip>false</skip>
              <excludes><exclude>**/*Test.class</exclude><exclude>**/*Test$*.class</exclude></excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

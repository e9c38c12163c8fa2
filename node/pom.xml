<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.e3fx</groupId><artifactId>e3fx</artifactId><version>1.12.0</version></parent>
  <artifactId>node</artifactId>
  <name>e3fx node</name>

  <properties>
    <!-- No rule of ArchitectureTest looks into the classes of libraries, and parsing them is slow. -->
    <test.argLine>-Darchunit.resolveMissingDependenciesFromClassPath=false</test.argLine>
  </properties>

  <dependencies>
    <dependency><groupId>io.e3fx</groupId><artifactId>base</artifactId></dependency>
    <dependency><groupId>io.e3fx</groupId><artifactId>messages</artifactId></dependency>
    <dependency><groupId>io.e3fx</groupId><artifactId>snapshot</artifactId></dependency>
    <dependency><groupId>io.e3fx</groupId><artifactId>kubernetes</artifactId></dependency>
    <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-alpn-java-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-server</artifactId></dependency>
    <dependency><groupId>org.springframework.security</groupId><artifactId>spring-security-crypto</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-jvm</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><scope>runtime</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>jvm-options</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <resources><resource><directory>src/main/jvm</directory></resource></resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <!-- The manifest lists the libraries, whose versions can change while the classes do not. -->
              <forceCreation>true</forceCreation>
              <!-- Members start with -jar, which fixes the class path order, as the AOT cache requires. -->
              <archive>
                <manifest>
                  <addClasspath>true</addClasspath>
                  <mainClass>io.e3fx.node.Main</mainClass>
                </manifest>
              </archive>
            </configuration>
          </execution>
          <execution>
            <!-- Other modules' tests use this jar, because the Class-Path above adds a second logging provider. -->
            <id>classes</id>
            <goals><goal>jar</goal></goals>
            <configuration><classifier>classes</classifier></configuration>
          </execution>
          <execution>
            <!-- The in-memory parts of a member, on which the client's test kit builds, and helpers for all modules. -->
            <id>test-support</id>
            <goals><goal>test-jar</goal></goals>
            <configuration>
              <!-- Maven resolves this jar even with -Dmaven.test.skip, so it must exist, if only empty. -->
              <skip>false</skip>
              <includes><include>io/e3fx/testkit/**</include><include>io/e3fx/node/**/InMemory*</include><include>META-INF/services/org.junit.*</include></includes>
              <excludes><exclude>**/*Test.class</exclude><exclude>**/*Test$*.class</exclude></excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

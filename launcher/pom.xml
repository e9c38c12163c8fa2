<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.e3fx</groupId><artifactId>e3fx</artifactId><version>1.12.0</version></parent>
  <artifactId>launcher</artifactId>
  <name>e3fx launcher</name>

  <properties>
    <!-- No rule of ArchitectureTest looks into the classes of libraries, and parsing them is slow. -->
    <test.argLine>-Darchunit.resolveMissingDependenciesFromClassPath=false</test.argLine>
  </properties>

  <dependencies>
    <dependency><groupId>io.e3fx</groupId><artifactId>client</artifactId></dependency>
    <dependency><groupId>io.e3fx</groupId><artifactId>keyspace</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <!-- A third-party v3 client. -->
    <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><scope>test</scope></dependency>
    <!-- The test kit, and the members that it runs. -->
    <dependency><groupId>io.e3fx</groupId><artifactId>client</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.e3fx</groupId><artifactId>node</artifactId><classifier>classes</classifier><scope>test</scope></dependency>
    <dependency><groupId>io.e3fx</groupId><artifactId>node</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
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
        <configuration>
          <outputDirectory>${project.build.directory}/lib</outputDirectory>
          <archive><manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest></archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- Members in integration tests start from the AOT cache, unless only the default tests run. -->
            <id>node-cache</id>
            <phase>pre-integration-test</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <executable>${jdk.bin}java</executable>
              <classpathScope>test</classpathScope>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-De3fx.node.lib=${it.node.lib}</argument>
                <argument>-De3fx.test.excludedGroups=${test.excludedGroups}</argument>
                <argument>-classpath</argument><classpath/>
                <argument>${it.node.setup}</argument>
                <argument>${e3fx.node.lib}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- These tests keep three members busy each. -->
    <profile><id>long</id><properties><test.forks>2</test.forks><it.runOrder>reversealphabetical</it.runOrder></properties></profile>
    <profile><id>ci</id><properties><test.forks>2</test.forks><it.runOrder>reversealphabetical</it.runOrder></properties></profile>
  </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.e3fx</groupId><artifactId>e3fx</artifactId><version>1.12.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>kubernetes</artifactId>
  <name>e3fx kubernetes</name>

  <properties>
    <test.forks>1</test.forks>
    <!-- These tests are short and log nothing. -->
    <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
  </properties>

  <dependencies>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-cbor</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- This is not a dependency, so that its 13 MB stay off the class path. -->
            <id>generator-input</id>
            <phase>initialize</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>io.kubernetes</groupId><artifactId>client-java-proto</artifactId><version>${kubernetes-proto.version}</version></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/generator-input</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>kubernetes-descriptors</id>
            <phase>generate-resources</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${jdk.bin}java</executable>
              <classpathScope>compile</classpathScope>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-classpath</argument><classpath/>
                <argument>${project.basedir}/src/build/java/KubernetesDescriptors.java</argument>
                <argument>${project.build.directory}/generator-input/client-java-proto-${kubernetes-proto.version}.jar</argument>
                <argument>${project.build.outputDirectory}/io/e3fx/kubernetes/descriptors.pb</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

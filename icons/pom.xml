<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.e3fx</groupId><artifactId>e3fx</artifactId><version>1.12.0</version></parent>
  <artifactId>icons</artifactId>
  <name>e3fx icons</name>

  <properties>
    <test.argLine>-Dglass.platform=Headless -Dprism.order=sw</test.argLine>
    <test.moduleArgs>--limit-modules=java.se,jdk.unsupported</test.moduleArgs>
    <test.forks>1</test.forks>
    <!-- These tests are short and log nothing. -->
    <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
  </properties>

  <dependencies>
    <dependency><groupId>org.openjfx</groupId><artifactId>javafx-graphics</artifactId></dependency>
    <!-- Only for the build: renders the application icon. -->
    <dependency><groupId>com.github.weisj</groupId><artifactId>jsvg</artifactId><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>application-icon</id>
            <phase>generate-resources</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${jdk.bin}java</executable>
              <classpathScope>compile</classpathScope>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-Djava.awt.headless=true</argument>
                <argument>-classpath</argument><classpath/>
                <argument>${project.basedir}/src/build/java/AppIcons.java</argument>
                <argument>${project.basedir}/src/main/svg/e3fx.svg</argument>
                <argument>${project.build.outputDirectory}/io/e3fx/icons</argument>
                <argument>${project.build.directory}/packaging</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.e3fx</groupId><artifactId>e3fx</artifactId><version>1.12.0</version></parent>
  <artifactId>app</artifactId>
  <name>e3fx app</name>

  <properties>
    <!-- TestFX moves the mouse in up to 200 steps by default. Headless windows are laid out, but not painted; that mode trips an assertion in JavaFX. -->
    <test.argLine>-Dglass.platform=Headless -Dprism.order=sw -Dtestfx.robot.move_max_count=4 -Dquantum.norenderjobs=true -da:com.sun.javafx...</test.argLine>
    <test.moduleArgs>@src/main/jvm/own-javafx.options --add-modules=jdk.httpserver</test.moduleArgs>
    <!-- These tests are bound by CPU time, and each JVM compiles JavaFX again. -->
    <test.forks>2</test.forks>
    <!-- The app's JVM options, for the files in src/main/jvm. They are here because window.options cannot have comments. -->
    <app.tuning>
      <!-- ZGC and Shenandoah load large directories more slowly on two cores. -->
      -XX:+UseG1GC
      <!-- The JVM would not start if JAVA_TOOL_OPTIONS selected a second collector. -->
      -XX:-UseParallelGC -XX:-UseSerialGC -XX:-UseShenandoahGC -XX:-UseZGC
      <!-- A later JDK may drop an option. JvmOptionsIT checks that JDK 25 knows all of them. -->
      -XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions -XX:+UnlockExperimentalVMOptions
      <!-- The default initial heap depends on the machine's memory. InitialHeapSize would conflict with a user's -Xms. -->
      -Xms128m -XX:MinHeapSize=32m
      <!-- On a busy machine, the pause goal would shrink the young generation, and otherwise it would fill the heap. -->
      -XX:NewSize=32m -XX:MaxNewSize=64m
      <!-- In smaller regions, each copy of a 1 MiB value is humongous, and typing in it costs 40% more CPU time. -->
      -XX:G1HeapRegionSize=4m
      <!-- G1 grows the heap whenever pauses take 1% of the time, to 1.4 GB for 250 MB of live objects. These make that rare, and one region at a time. -->
      -XX:GCTimeRatio=1 -XX:G1ExpandByPercentOfAvailable=0
      <!-- Only IdleCollector shrinks the heap, so that the launch and everyday actions have room. -->
      -XX:MinHeapFreeRatio=22 -XX:MaxHeapFreeRatio=85
      -XX:+UseCompactObjectHeaders
      <!-- glibc would keep the memory that the compilers have freed. Only Linux can trim, and other systems would print a warning. -->
      -XX:TrimNativeHeapInterval=5000 -Xlog:trimnative=off
      <!-- As in command.options. -->
      -XX:UserThreadWaitAttemptsAtExit=0 -XX:-AOTAdapterCaching
      <!-- Replaying a profile doubles the compilers' time. -->
      -XX:-AOTReplayTraining
      <!-- Compile late with C2, which would take a third of the launch's CPU time, but is needed for large tasks and TLS. -->
      -XX:Tier4InvocationThreshold=100000 -XX:Tier4MinInvocationThreshold=12000 -XX:Tier4CompileThreshold=300000 -XX:Tier4BackEdgeThreshold=800000
    </app.tuning>
  </properties>

  <dependencies>
    <dependency><groupId>io.e3fx</groupId><artifactId>icons</artifactId></dependency>
    <dependency><groupId>io.e3fx</groupId><artifactId>launcher</artifactId></dependency>
    <dependency><groupId>io.e3fx</groupId><artifactId>keyspace</artifactId></dependency>
    <dependency><groupId>org.openjfx</groupId><artifactId>javafx-controls</artifactId></dependency>
    <dependency><groupId>io.github.mkpaz</groupId><artifactId>atlantafx-base</artifactId></dependency>
    <dependency><groupId>org.controlsfx</groupId><artifactId>controlsfx</artifactId></dependency>
    <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
    <dependency><groupId>org.tomlj</groupId><artifactId>tomlj</artifactId></dependency>
    <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId></dependency>
    <dependency><groupId>com.github.javakeyring</groupId><artifactId>java-keyring</artifactId></dependency>
    <dependency><groupId>org.testfx</groupId><artifactId>testfx-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testfx</groupId><artifactId>testfx-junit5</artifactId><scope>test</scope></dependency>
    <!-- The test kit, and the members that it runs. -->
    <dependency><groupId>io.e3fx</groupId><artifactId>client</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.e3fx</groupId><artifactId>node</artifactId><classifier>classes</classifier><scope>test</scope></dependency>
    <dependency><groupId>io.e3fx</groupId><artifactId>node</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>start-files</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <resources>
                <resource><directory>src/main/jvm</directory><filtering>true</filtering></resource>
                <!-- The Dock icon on macOS. -->
                <resource><directory>../icons/target/packaging</directory><includes><include>e3fx.icns</include></includes></resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- What the generator of the manual needs. These are not dependencies, so that they stay off the app's class path. -->
            <id>generator-input</id>
            <phase>initialize</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId><version>${commonmark.version}</version></artifactItem>
                <artifactItem><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId><version>${commonmark.version}</version></artifactItem>
                <artifactItem><groupId>org.commonmark</groupId><artifactId>commonmark-ext-heading-anchor</artifactId><version>${commonmark.version}</version></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/generator-input</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>libraries</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>org.openjfx</excludeGroupIds>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <!-- Only JavaFX is on the module path. -->
            <id>javafx-modules</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <includeGroupIds>org.openjfx</includeGroupIds>
              <outputDirectory>${project.build.directory}/javafx</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>manual</id>
            <phase>prepare-package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${jdk.bin}java</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-classpath</argument><argument>${project.build.directory}/generator-input/*</argument>
                <argument>${project.basedir}/src/build/java/ManualPages.java</argument>
                <argument>${project.basedir}/..</argument>
                <argument>${project.build.directory}/lib/manual</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>picocli-for-aot</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${jdk.bin}java</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-classpath</argument><classpath/>
                <argument>${project.basedir}/src/build/java/UpgradeClassFiles.java</argument>
                <argument>${project.build.directory}/lib/picocli-${picocli.version}.jar</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><outputDirectory>${project.build.directory}/lib</outputDirectory></configuration>
      </plugin>
    </plugins>
  </build>

  <!-- All but the first extend the parent's profiles. The display and pictures profiles use a real display instead of the headless platform. -->
  <profiles>
    <!-- Only a JDK for Windows has the module that reads the system's CA certificates. -->
    <profile>
      <id>windows</id>
      <activation><os><family>windows</family></os></activation>
      <properties>
        <test.moduleArgs>@src/main/jvm/own-javafx.options --add-modules=jdk.httpserver,jdk.crypto.mscapi</test.moduleArgs>
      </properties>
    </profile>
    <!-- Benchmarks use the same garbage collector and compilers as the app. -->
    <profile><id>bench</id><properties><test.forks>1</test.forks><test.argLine>-Dglass.platform=Headless -Dprism.order=sw @target/lib/tuning.options</test.argLine></properties></profile>
    <profile><id>display</id><properties><test.forks>1</test.forks><test.argLine>-Dprism.order=sw</test.argLine></properties></profile>
    <profile><id>pictures</id><properties><test.forks>1</test.forks><test.argLine>-Dprism.order=sw</test.argLine></properties></profile>
    <profile>
      <id>ci</id>
      <properties><test.forks>3</test.forks></properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>display</id>
                <goals><goal>integration-test</goal></goals>
                <configuration>
                  <includes><include>**/*OnDisplay.java</include></includes>
                  <groups>!long</groups>
                  <argLine>${test.commonArgs} -Dprism.order=sw</argLine>
                  <forkCount>1</forkCount>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

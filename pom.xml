<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.e3fx</groupId>
  <artifactId>e3fx</artifactId>
  <version>1.12.0</version>
  <packaging>pom</packaging>
  <name>e3fx</name>
  <description>Desktop app and local clusters for etcd</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <!-- The order matters: the launcher's process tests and the app run the node that was just packaged. -->
  <modules>
    <module>icons</module>
    <module>node/base</module>
    <module>node/messages</module>
    <module>node/snapshot</module>
    <module>node/kubernetes</module>
    <module>node</module>
    <module>launcher/client</module>
    <module>launcher/keyspace</module>
    <module>.ci/lint</module>
    <module>launcher</module>
    <module>app</module>
    <module>packaging</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-01T00:00:00Z</project.build.outputTimestamp>

    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.1</archunit.version>
    <!-- AtlantaFX 3 is built for JavaFX 27, and JavaFX 26 cannot read its binary style sheets. -->
    <atlantafx.version>2.1.0</atlantafx.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <commonmark.version>0.33.0</commonmark.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <controlsfx.version>11.2.7</controlsfx.version>
    <errorprone.version>2.54.0</errorprone.version>
    <jackson.version>3.3.1</jackson.version>
    <javakeyring.version>1.0.4</javakeyring.version>
    <javadiffutils.version>4.18</javadiffutils.version>
    <fastcsv.version>4.4.1</fastcsv.version>
    <!-- The portable archive needs this version's jars for Linux, macOS and Windows. -->
    <javafx.version>26.0.2</javafx.version>
    <jetcd.version>0.8.7</jetcd.version>
    <jetty.version>12.1.16</jetty.version>
    <jna.version>5.19.1</jna.version>
    <jspecify.version>1.0.1</jspecify.version>
    <jsvg.version>2.2.0</jsvg.version>
    <junit.version>5.14.5</junit.version>
    <kubernetes-proto.version>28.0.0</kubernetes-proto.version>
    <nullaway.version>0.14.4</nullaway.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>
    <pcollections.version>6.0.0</pcollections.version>
    <picocli.version>4.7.7</picocli.version>
    <prometheus.version>1.10.0</prometheus.version>
    <protobuf.version>4.37.1</protobuf.version>
    <ratis.version>3.3.1</ratis.version>
    <spring-security.version>7.2.1</spring-security.version>
    <slf4j.version>2.0.20</slf4j.version>
    <snakeyaml.version>3.2</snakeyaml.version>
    <surefire.version>3.7.0</surefire.version>
    <testfx.version>4.0.18</testfx.version>
    <tomlj.version>2.2.0</tomlj.version>

    <!-- The prefix of every JDK tool that the build runs. If it is empty, the tool comes from the toolchain. See the profile running-jdk. -->
    <jdk.bin/>
    <toolchain.phase>validate</toolchain.phase>

    <!-- Where the packaged node and its libraries are. -->
    <e3fx.node.lib>${maven.multiModuleProjectDirectory}/node/target/lib</e3fx.node.lib>
    <!-- Where integration tests start members from, and the program that prepares that directory. -->
    <it.node.lib>${maven.multiModuleProjectDirectory}/node/target/test-lib</it.node.lib>
    <it.node.setup>io.e3fx.launcher.cluster.MakeTestRuntime</it.node.setup>
    <maven.test.skip>false</maven.test.skip>
    <!-- Failsafe itself ignores -DskipTests. -->
    <skipTests>false</skipTests>
    <skipITs>${skipTests}</skipITs>
    <!-- Lint takes longer than all compilation together. .ci/check and .ci/run enable it. -->
    <lint.skip>true</lint.skip>
    <test.argLine/>
    <!-- A module that uses JavaFX hides the one that some JDKs include. -->
    <test.moduleArgs/>
    <!-- Test JVMs exit before the optimizing JIT compiler pays off. The sizes avoid full collections. Only Linux has the option for huge pages. -->
    <test.jvmArgs>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=128m -XX:+UseSerialGC -XX:InitialRAMPercentage=4 -XX:MetaspaceSize=256m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off</test.jvmArgs>
    <!-- Many tests provoke errors, so their output goes to files. FailedTestOutput names the file of a test that fails. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <test.commonArgs>-Duser.language=en -Duser.country=US --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -De3fx.test.fork=${surefire.forkNumber} -Dkeystore.pkcs12.keyPbeIterationCount=1 -Djunit.jupiter.execution.timeout.lifecycle.method.default=15m ${test.jvmArgs} ${test.moduleArgs}</test.commonArgs>
    <!-- Variables that would lead a test to the user's own cluster or proxy, or add a line to the output of each JVM. -->
    <test.userVariables>E3FX_CLUSTER,E3FX_CONTROL_TOKEN,E3FX_CONTROL_URL,E3FX_EXPORTED,E3FX_LISTEN_ENDPOINTS,ETCDCTL_API,ETCDCTL_CACERT,ETCDCTL_CA_FILE,ETCDCTL_CERT,ETCDCTL_CERT_FILE,ETCDCTL_COMMAND_TIMEOUT,ETCDCTL_DIAL_TIMEOUT,ETCDCTL_ENDPOINT,ETCDCTL_ENDPOINTS,ETCDCTL_KEY,ETCDCTL_KEY_FILE,ETCDCTL_PASSWORD,ETCDCTL_USER,ETCDCTL_USERNAME,ETCDCTL_WRITE_OUT,ALL_PROXY,HTTPS_PROXY,HTTP_PROXY,all_proxy,http_proxy,https_proxy,JAVA_TOOL_OPTIONS,JDK_JAVA_OPTIONS,_JAVA_OPTIONS</test.userVariables>
    <!-- JVMs that run test classes in parallel. At most 3: see FreePorts. -->
    <test.forks>3</test.forks>
    <!-- An order that starts the slowest classes early. -->
    <it.runOrder>alphabetical</it.runOrder>
    <!-- JUnit tags to include (empty means all) and to exclude. -->
    <test.groups/>
    <test.excludedGroups>clients,extended,long</test.excludedGroups>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.e3fx</groupId><artifactId>icons</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.e3fx</groupId><artifactId>base</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.e3fx</groupId><artifactId>messages</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.e3fx</groupId><artifactId>snapshot</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.e3fx</groupId><artifactId>kubernetes</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>io.e3fx</groupId><artifactId>node</artifactId><version>${project.version}</version></dependency>
      <dependency>
        <groupId>io.e3fx</groupId><artifactId>node</artifactId><version>${project.version}</version><classifier>classes</classifier>
        <!-- The client already has a logging provider. -->
        <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>io.e3fx</groupId><artifactId>node</artifactId><version>${project.version}</version><type>test-jar</type>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>io.e3fx</groupId><artifactId>client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.e3fx</groupId><artifactId>client</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.e3fx</groupId><artifactId>keyspace</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.e3fx</groupId><artifactId>launcher</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.e3fx</groupId><artifactId>app</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>

      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId><version>${pcollections.version}</version></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson.version}</version></dependency>
      <dependency>
        <groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-cbor</artifactId><version>${jackson.version}</version>
        <!-- Its parser needs only jackson-core. -->
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>${snakeyaml.version}</version></dependency>
      <dependency><groupId>org.tomlj</groupId><artifactId>tomlj</artifactId><version>${tomlj.version}</version></dependency>
      <dependency><groupId>org.springframework.security</groupId><artifactId>spring-security-crypto</artifactId><version>${spring-security.version}</version></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><version>${jetty.version}</version></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-alpn-java-server</artifactId><version>${jetty.version}</version></dependency>
      <dependency><groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-server</artifactId><version>${jetty.version}</version></dependency>
      <dependency><groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-client-transport</artifactId><version>${jetty.version}</version></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-jvm</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.openjfx</groupId><artifactId>javafx-controls</artifactId><version>${javafx.version}</version></dependency>
      <dependency><groupId>org.openjfx</groupId><artifactId>javafx-graphics</artifactId><version>${javafx.version}</version></dependency>
      <dependency><groupId>io.github.mkpaz</groupId><artifactId>atlantafx-base</artifactId><version>${atlantafx.version}</version></dependency>
      <dependency><groupId>org.controlsfx</groupId><artifactId>controlsfx</artifactId><version>${controlsfx.version}</version></dependency>
      <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId><version>${javadiffutils.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version></dependency>
      <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId><version>${fastcsv.version}</version></dependency>
      <dependency><groupId>com.github.javakeyring</groupId><artifactId>java-keyring</artifactId><version>${javakeyring.version}</version></dependency>
      <!-- java-keyring asks for JNA 5.13. -->
      <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId><version>${jna.version}</version></dependency>
      <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna-platform</artifactId><version>${jna.version}</version></dependency>
      <dependency><groupId>com.github.weisj</groupId><artifactId>jsvg</artifactId><version>${jsvg.version}</version></dependency>

      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><version>${jetcd.version}</version></dependency>
      <dependency><groupId>org.testfx</groupId><artifactId>testfx-core</artifactId><version>${testfx.version}</version></dependency>
      <dependency><groupId>org.testfx</groupId><artifactId>testfx-junit5</artifactId><version>${testfx.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive><manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest></archive>
          </configuration>
        </plugin>
        <plugin><groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId><version>5.1.14</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId><version>2.9.3</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>license-maven-plugin</artifactId><version>2.11.1</version></plugin>
        <plugin>
          <!-- Needs Maven itself to run on JDK 25. .ci/check and .ci/run call it. -->
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <includes><include>src/**/*.java</include></includes>
              <palantirJavaFormat><version>${palantir-java-format.version}</version></palantirJavaFormat>
            </java>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <!-- Maven forks javac only for a toolchain; its own javac stays warm. Error Prone runs in the module .ci/lint. -->
            <proc>none</proc>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-classfile,-serial</arg>
              <arg>-Werror</arg>
              <!-- javac exits before the optimizing JIT compiler pays off. -->
              <arg>-J-XX:TieredStopAtLevel=1</arg>
              <!-- As in .mvn/jvm.config: a large heap, unless the user's JVM options say otherwise. -->
              <arg>-J-XX:InitialRAMPercentage=4</arg>
              <arg>-J-XX:+IgnoreUnrecognizedVMOptions</arg>
              <arg>-J-XX:+UseTransparentHugePages</arg>
              <arg>-J-Xlog:pagesize=off</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <useModulePath>false</useModulePath>
            <groups>${test.groups}</groups>
            <excludedGroups>${test.excludedGroups}</excludedGroups>
            <trimStackTrace>false</trimStackTrace>
            <argLine>${test.commonArgs} ${test.argLine}</argLine>
            <forkCount>${test.forks}</forkCount>
            <excludedEnvironmentVariables>${test.userVariables}</excludedEnvironmentVariables>
            <environmentVariables><E3FX_HOME>${project.build.directory}/test-home</E3FX_HOME></environmentVariables>
            <systemPropertyVariables>
              <e3fx.node.lib>${e3fx.node.lib}</e3fx.node.lib>
              <e3fx.test.reports>${project.build.directory}/surefire-reports</e3fx.test.reports>
              <e3fx.test.redirected>${maven.test.redirectTestOutputToFile}</e3fx.test.redirected>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <useModulePath>false</useModulePath>
            <groups>${test.groups}</groups>
            <excludedGroups>${test.excludedGroups}</excludedGroups>
            <trimStackTrace>false</trimStackTrace>
            <argLine>${test.commonArgs} ${test.argLine}</argLine>
            <forkCount>${test.forks}</forkCount>
            <excludedEnvironmentVariables>${test.userVariables}</excludedEnvironmentVariables>
            <environmentVariables><E3FX_HOME>${project.build.directory}/test-home</E3FX_HOME></environmentVariables>
            <!-- The first value orders the classes. On its own, it would also reorder their methods. -->
            <runOrder>${it.runOrder},filesystem</runOrder>
            <systemPropertyVariables>
              <e3fx.node.lib>${it.node.lib}</e3fx.node.lib>
              <e3fx.test.reports>${project.build.directory}/failsafe-reports</e3fx.test.reports>
              <e3fx.test.redirected>${maven.test.redirectTestOutputToFile}</e3fx.test.redirected>
            </systemPropertyVariables>
          </configuration>
          <executions>
            <execution>
              <goals><goal>integration-test</goal><goal>verify</goal></goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <!-- Maven shows this ID if it finds no JDK. -->
            <id>needs-JDK-25-or-newer-set-JAVA_HOME-if-not-found</id>
            <phase>${toolchain.phase}</phase>
            <goals><goal>select-jdk-toolchain</goal></goals>
            <!-- Without a toolchain, java and jlink would come from the PATH. -->
            <configuration><version>[25,)</version><useJdk>Never</useJdk></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
                <dependencyConvergence/>
                <banDuplicatePomDependencyVersions/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <!-- These directories are class paths. Copying alone would leave the jars of earlier versions in them. -->
          <execution>
            <id>old-generator-input</id>
            <phase>validate</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets><fileset><directory>${project.build.directory}/generator-input</directory></fileset></filesets>
            </configuration>
          </execution>
          <execution>
            <id>old-jars</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}/lib</directory>
                  <!-- If the module's own jar were always new, the modules that depend on it would always be recompiled. -->
                  <excludes><exclude>${project.build.finalName}.jar</exclude></excludes>
                </fileset>
                <fileset><directory>${project.build.directory}/javafx</directory></fileset>
                <fileset><directory>${project.build.directory}/e3fx</directory></fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Uses Maven's own JDK. The search for a toolchain fails if any installed JDK is broken, or prints a path that is not UTF-8. -->
      <id>running-jdk</id>
      <activation>
        <jdk>[25,)</jdk>
        <!-- A JRE lacks this file, which has the same name on all systems. -->
        <file><exists>${java.home}/include/jni.h</exists></file>
      </activation>
      <properties>
        <jdk.bin>${java.home}${file.separator}bin${file.separator}</jdk.bin>
        <maven.compiler.executable>${jdk.bin}javac</maven.compiler.executable>
        <toolchain.phase>none</toolchain.phase>
      </properties>
    </profile>
    <profile>
      <!-- Java encodes file names and arguments in the locale's charset, and the tests have non-ASCII ones. -->
      <id>utf-8</id>
      <activation>
        <os><name>linux</name></os>
        <property><name>sun.jnu.encoding</name><value>!UTF-8</value></property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration><environmentVariables><LC_ALL>C.UTF-8</LC_ALL></environmentVariables></configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration><environmentVariables><LC_ALL>C.UTF-8</LC_ALL></environmentVariables></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- For the second stage of .ci/run: lint, and the long and display tests in one build. Needs a display. -->
      <id>ci</id>
      <properties>
        <lint.skip>false</lint.skip>
        <test.groups>long</test.groups>
        <test.excludedGroups>clients</test.excludedGroups>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>default</id>
                <!-- Only the display tests may depend on a display. -->
                <configuration><excludedEnvironmentVariables>DISPLAY,${test.userVariables}</excludedEnvironmentVariables></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Adds the window, Raft and process tests to the default tests. -->
      <id>extended</id>
      <properties>
        <test.excludedGroups>clients,long</test.excludedGroups>
      </properties>
    </profile>
    <profile>
      <!-- Runs only the slow compatibility tests with third-party etcd clients. -->
      <id>clients</id>
      <properties>
        <test.groups>clients</test.groups>
        <test.excludedGroups/>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration><skip>true</skip></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Runs only the long tests, such as those that resize, kill and reattach to clusters. -->
      <id>long</id>
      <properties>
        <test.groups>long</test.groups>
        <test.excludedGroups/>
      </properties>
    </profile>
    <profile>
      <!-- Runs benchmarks instead of tests; see docs/CONTRIBUTING.md. -->
      <id>bench</id>
      <properties>
        <test.excludedGroups>clients,long</test.excludedGroups>
        <test.jvmArgs/>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <test.forks>1</test.forks>
        <!-- Members run with the shipped JVM options. -->
        <it.node.lib>${e3fx.node.lib}</it.node.lib>
        <it.node.setup>io.e3fx.launcher.cli.MakeNodeCache</it.node.setup>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration><skip>true</skip></configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <!-- Allows selecting a single benchmark, which the other modules do not contain. -->
            <configuration><includes><include>**/*Benchmark.java</include></includes><failIfNoSpecifiedTests>false</failIfNoSpecifiedTests></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Runs only the fuzz test, which sends generated requests to a member. -->
      <id>fuzz</id>
      <properties>
        <test.excludedGroups>clients,long</test.excludedGroups>
        <!-- Members run with the shipped JVM options. -->
        <it.node.lib>${e3fx.node.lib}</it.node.lib>
        <it.node.setup>io.e3fx.launcher.cli.MakeNodeCache</it.node.setup>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration><skip>true</skip></configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <includes><include>**/FuzzIT.java</include></includes>
              <systemPropertyVariables><e3fx.fuzz.requests>100000</e3fx.fuzz.requests></systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Runs only the tests that need a display (drag and drop); use xvfb-run -a. -->
      <id>display</id>
      <properties>
        <test.excludedGroups>clients,long</test.excludedGroups>
        <test.forks>1</test.forks>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration><skip>true</skip></configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration><includes><include>**/*OnDisplay.java</include></includes></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Saves screenshots of every page to app/target/pictures instead of running tests. Needs a 2880 x 1800 display; see docs/CONTRIBUTING.md. -->
      <id>pictures</id>
      <properties>
        <test.excludedGroups>clients,long</test.excludedGroups>
        <test.forks>1</test.forks>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration><skip>true</skip></configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <includes><include>**/*Pictures.java</include></includes>
            </configuration>
            <executions>
              <execution>
                <id>pictures-at-150-percent</id>
                <goals><goal>integration-test</goal><goal>verify</goal></goals>
                <configuration>
                  <systemPropertyVariables><glass.gtk.uiScale>1.5</glass.gtk.uiScale></systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.e3fx</groupId><artifactId>e3fx</artifactId><version>1.12.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>lint</artifactId>
  <packaging>pom</packaging>
  <name>e3fx lint</name>

  <!--
    Runs Error Prone, NullAway and doclint on the sources of all modules. Nothing depends on this module, so it runs in
    parallel with the others. A dependency on one of them would make it wait for that module's tests, so it lists their
    libraries instead.
  -->
  <dependencies>
    <dependency><groupId>io.e3fx</groupId><artifactId>messages</artifactId></dependency>
    <dependency><groupId>com.github.javakeyring</groupId><artifactId>java-keyring</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId></dependency>
    <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId></dependency>
    <dependency><groupId>io.github.mkpaz</groupId><artifactId>atlantafx-base</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-jvm</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId></dependency>
    <dependency><groupId>org.controlsfx</groupId><artifactId>controlsfx</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-client-transport</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-alpn-java-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId></dependency>
    <dependency><groupId>org.openjfx</groupId><artifactId>javafx-controls</artifactId></dependency>
    <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
    <dependency><groupId>org.springframework.security</groupId><artifactId>spring-security-crypto</artifactId></dependency>
    <dependency><groupId>org.tomlj</groupId><artifactId>tomlj</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-cbor</artifactId></dependency>
    <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testfx</groupId><artifactId>testfx-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testfx</groupId><artifactId>testfx-junit5</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <fork>true</fork>
          <proc combine.self="override"/>
          <compilerArgs combine.self="override">
            <arg>-Werror</arg>
            <arg>-XDcompilePolicy=simple</arg>
            <arg>--should-stop=ifError=FLOW</arg>
            <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
            <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
            <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
            <arg>-J--sun-misc-unsafe-memory-access=allow</arg>
            <arg>-J-XX:TieredStopAtLevel=1</arg>
            <arg>-J-XX:+IgnoreUnrecognizedVMOptions</arg>
            <arg>-J-XX:InitialRAMPercentage=4</arg>
          </compilerArgs>
          <annotationProcessorPaths>
            <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
            <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
        <executions>
          <execution>
            <id>main</id>
            <goals><goal>compile</goal></goals>
            <configuration>
              <skipMain>${lint.skip}</skipMain>
              <compileSourceRoots>
                <root>${maven.multiModuleProjectDirectory}/icons/src/main/java</root>
                <root>${maven.multiModuleProjectDirectory}/node/base/src/main/java</root>
                <root>${maven.multiModuleProjectDirectory}/node/snapshot/src/main/java</root>
                <root>${maven.multiModuleProjectDirectory}/node/kubernetes/src/main/java</root>
                <root>${maven.multiModuleProjectDirectory}/node/src/main/java</root>
                <root>${maven.multiModuleProjectDirectory}/launcher/client/src/main/java</root>
                <root>${maven.multiModuleProjectDirectory}/launcher/keyspace/src/main/java</root>
                <root>${maven.multiModuleProjectDirectory}/launcher/src/main/java</root>
                <root>${maven.multiModuleProjectDirectory}/app/src/main/java</root>
              </compileSourceRoots>
              <compilerArgs combine.children="append">
                <arg>-Xdoclint:all,-missing</arg>
                <arg>-Xplugin:ErrorProne -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true</arg>
              </compilerArgs>
            </configuration>
          </execution>
          <execution>
            <!-- Tests get the checks that Error Prone rates as errors, such as an assertThat that asserts nothing. -->
            <id>tests</id>
            <goals><goal>testCompile</goal></goals>
            <configuration>
              <skip>${lint.skip}</skip>
              <compileSourceRoots>
                <root>${maven.multiModuleProjectDirectory}/icons/src/test/java</root>
                <root>${maven.multiModuleProjectDirectory}/node/base/src/test/java</root>
                <root>${maven.multiModuleProjectDirectory}/node/messages/src/test/java</root>
                <root>${maven.multiModuleProjectDirectory}/node/snapshot/src/test/java</root>
                <root>${maven.multiModuleProjectDirectory}/node/kubernetes/src/test/java</root>
                <root>${maven.multiModuleProjectDirectory}/node/src/test/java</root>
                <root>${maven.multiModuleProjectDirectory}/launcher/client/src/test/java</root>
                <root>${maven.multiModuleProjectDirectory}/launcher/keyspace/src/test/java</root>
                <root>${maven.multiModuleProjectDirectory}/launcher/src/test/java</root>
                <root>${maven.multiModuleProjectDirectory}/app/src/test/java</root>
              </compileSourceRoots>
              <compilerArgs combine.children="append">
                <arg>-Xplugin:ErrorProne -XepDisableAllWarnings -Xep:NullAway:OFF</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration><skip>true</skip></configuration>
      </plugin>
    </plugins>
  </build>
</project>

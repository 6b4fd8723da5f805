<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mpreg</groupId>
    <artifactId>mpreg-it</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>mpreg-it-report</artifactId>
  <name>MPREG :: Output of the build</name>
  <description>The last module of a build, which counts the tests of all modules</description>

  <dependencies>
    <!-- These put this module last. -->
    <dependency>
      <groupId>io.mpreg</groupId><artifactId>mpreg-bom</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId><artifactId>mpreg-installer</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId><artifactId>mpreg-it-engine</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId><artifactId>mpreg-it-compatibility</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId><artifactId>mpreg-it-rules</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId><artifactId>mpreg-container-tests</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId><artifactId>mpreg-it-tutorial</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId><artifactId>mpreg-it-liberty</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId><artifactId>mpreg-it-wildfly</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId><artifactId>mpreg-ledger</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId><artifactId>mpreg-faults</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId><artifactId>mpreg-adapters</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId><artifactId>mpreg-billing</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>summary</id>
            <phase>verify</phase>
            <goals><goal>java</goal></goals>
            <configuration>
              <!-- .ci/run prints the summary itself, also after a failure. -->
              <skip>${summary.skip}</skip>
              <mainClass>io.mpreg.it.report.TestSummary</mainClass>
              <arguments>
                <argument>${project.basedir}/../..</argument>
                <argument>${maven.build.timestamp}</argument>
                <argument>All modules are built. The lint and the slower tests run with .ci/run.</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

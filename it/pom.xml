<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mpreg</groupId>
    <artifactId>mpreg</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>mpreg-it</artifactId>
  <packaging>pom</packaging>
  <name>MPREG :: Integration</name>
  <modules>
    <module>history</module>
    <module>engine</module>
    <module>compatibility</module>
    <module>rules</module>
    <module>report</module>
    <module>container</module>
    <module>sample</module>
    <module>orders</module>
    <module>billing</module>
    <module>tutorial</module>
    <module>servers</module>
    <module>ledger</module>
    <module>faults</module>
    <module>adapters</module>
    <module>contract</module>
    <module>liberty</module>
    <module>wildfly</module>
  </modules>

  <profiles>
    <!-- The benchmarks compile against their peers, which no other build should have to fetch. -->
    <profile>
      <id>bench</id>
      <modules>
        <module>bench</module>
      </modules>
    </profile>
    <profile>
      <id>coverage</id>
      <modules>
        <module>coverage</module>
      </modules>
    </profile>
  </profiles>
</project>

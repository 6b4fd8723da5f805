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
  <artifactId>mpreg-ejb</artifactId>
  <packaging>ejb</packaging>
  <name>MPREG :: Engine and beans</name>
  <description>The engine, and the beans that run it in a server</description>

  <properties>
    <module.name>io.mpreg.ejb</module.name>
    <javac.lint>-Xlint:all,-processing,-classfile</javac.lint>
    <sources.skip>false</sources.skip>
    <sources.includes>src/main/**,*/src/main/**</sources.includes>
    <sources.excludes>cli/**,test-kit/**,${simulators}</sources.excludes>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- The users of this jar do not see its parts, so it repeats their libraries. -->
    <dependency>
      <groupId>com.github.ben-manes.caffeine</groupId>
      <artifactId>caffeine</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jgrapht</groupId>
      <artifactId>jgrapht-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jgroups</groupId>
      <artifactId>jgroups</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.artemis</groupId>
      <artifactId>artemis-selector</artifactId>
    </dependency>
    <dependency>
      <groupId>io.microraft</groupId>
      <artifactId>microraft</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.eclipse.microprofile.fault-tolerance</groupId>
      <artifactId>microprofile-fault-tolerance-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.microprofile.health</groupId>
      <artifactId>microprofile-health-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.microprofile.metrics</groupId>
      <artifactId>microprofile-metrics-api</artifactId>
    </dependency>
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.microprofile.config</groupId>
      <artifactId>microprofile-config-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-api</artifactId>
      <version>${opentelemetry.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-engine-core</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-engine-journal</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-engine-queue</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-engine-node</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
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
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.eclipse.yasson</groupId>
      <artifactId>yasson</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.mariadb.jdbc</groupId>
      <artifactId>mariadb-java-client</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- One jar is released, with the beans and all modules of the engine. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <configuration>
          <target>
            <sync todir="${project.build.outputDirectory}/io/mpreg/engine">
              <fileset dir="core/target/classes/io/mpreg/engine" excludes="${simulators}"/>
              <fileset dir="journal/target/classes/io/mpreg/engine" excludes="${simulators}"/>
              <fileset dir="cluster/target/classes/io/mpreg/engine" excludes="${simulators}"/>
              <fileset dir="cache/target/classes/io/mpreg/engine"/>
              <fileset dir="queue/target/classes/io/mpreg/engine" excludes="${simulators}"/>
              <fileset dir="pubsub/target/classes/io/mpreg/engine"/>
              <fileset dir="rpc/target/classes/io/mpreg/engine"/>
              <fileset dir="federation/target/classes/io/mpreg/engine"/>
              <fileset dir="node/target/classes/io/mpreg/engine"/>
            </sync>
          </target>
        </configuration>
        <executions>
          <!-- The compiler finds these copies first, so they must be current. -->
          <execution>
            <id>parts-for-compiler</id>
            <phase>process-resources</phase>
            <goals><goal>run</goal></goals>
          </execution>
          <!-- The compiler deletes classes that it made in a build of an earlier release. -->
          <execution>
            <id>parts</id>
            <phase>compile</phase>
            <goals><goal>run</goal></goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>${test.argLine} ${short-lived.argLine} @{coverage.agent}</argLine>
          <forkCount>${engine.forks}</forkCount>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.jacoco</groupId>
        <artifactId>jacoco-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-ejb-plugin</artifactId>
        <configuration>
          <excludes>
            <exclude>io/mpreg/ejb/health/**</exclude>
          </excludes>
        </configuration>
      </plugin>
      <!-- Goes into the library folder of the EAR: WildFly looks for checks of health only there. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>health</id>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>health</classifier>
              <includes>
                <include>io/mpreg/ejb/health/**</include>
                <include>META-INF/beans.xml</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Always active in a clone. The published POM leaves out these modules, which no repository has. -->
    <profile>
      <id>unpublished</id>
      <activation>
        <file><exists>${basedir}/src</exists></file>
      </activation>
      <dependencies>
        <!-- Optional, because this jar contains the classes of its parts. -->
        <dependency>
          <groupId>io.mpreg</groupId>
          <artifactId>mpreg-engine-node</artifactId>
          <version>${project.version}</version>
          <optional>true</optional>
        </dependency>
      </dependencies>
    </profile>
    <!-- An IDE compiles by itself and packs no parts, so it must see them as dependencies. -->
    <profile>
      <id>ide</id>
      <dependencies>
        <dependency>
          <groupId>io.mpreg</groupId>
          <artifactId>mpreg-engine-node</artifactId>
          <version>${project.version}</version>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

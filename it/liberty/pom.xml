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
  <artifactId>mpreg-it-liberty</artifactId>
  <name>MPREG :: Contract suite on liberty</name>
  <properties>
    <test.port>21380</test.port>
    <test.https.port>21381</test.https.port>
    <keys>${project.basedir}/../contract/target/keys</keys>
    <servers>${project.basedir}/../../liberty-config/${servers.folder}</servers>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-contract</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Built before, and deployed by the suite. -->
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-ear</artifactId>
      <type>ear</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-sample</artifactId>
      <version>${project.version}</version>
      <type>war</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-orders</artifactId>
      <version>${project.version}</version>
      <type>war</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mpreg</groupId>
      <artifactId>mpreg-liberty-config</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jboss.arquillian.protocol</groupId>
      <artifactId>arquillian-protocol-servlet-jakarta</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.openliberty.arquillian</groupId>
      <artifactId>arquillian-liberty-managed-jakarta</artifactId>
      <version>${arquillian.liberty.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.jacoco</groupId>
        <artifactId>jacoco-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>arquillian-feature</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>io.openliberty.arquillian</groupId>
                  <artifactId>arquillian-liberty-support-jakarta</artifactId>
                  <version>${arquillian.liberty.support.version}</version>
                  <type>zip</type>
                  <classifier>feature</classifier>
                  <outputDirectory>${project.build.directory}/usr</outputDirectory>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>prepare-server</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${skipTests}</skip>
              <target>
                <property name="server" location="${project.build.directory}/usr/servers/contract"/>
                <delete dir="${server}"/>
                <!-- As users get it. -->
                <copy todir="${server}/configDropins/defaults">
                  <fileset dir="${project.basedir}/../../liberty-config/src/main/liberty/security"/>
                </copy>
                <copy todir="${server}">
                  <fileset dir="src/test/liberty"/>
                  <filterset begintoken="${" endtoken="}">
                    <filter token="test.port" value="${test.port}"/>
                    <filter token="test.https.port" value="${test.https.port}"/>
                    <filter token="keys" value="${keys}"/>
                  </filterset>
                </copy>
                <copy file="${project.basedir}/../../mpreg-api/target/mpreg-api-${project.version}.jar" tofile="${server}/mpreg/mpreg-api.jar"/>
                <!-- The drivers of the data sources that test applications define. -->
                <copy file="${com.h2database:h2:jar}" todir="${server}/mpreg"/>
                <copy file="${org.postgresql:postgresql:jar}" todir="${server}/mpreg"/>
                <copy file="${org.mariadb.jdbc:mariadb-java-client:jar}" todir="${server}/mpreg"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <dependenciesToScan>
            <dependency>io.mpreg:mpreg-contract</dependency>
          </dependenciesToScan>
          <failIfNoTests>true</failIfNoTests>
          <systemPropertyVariables>
            <arquillian.launch>liberty</arquillian.launch>
            <server.options>-Xms512m ${short-lived.argLine} ${coverage.agent}</server.options>
            <liberty.home>${servers}/wlp</liberty.home>
            <liberty.usr>${project.build.directory}/usr</liberty.usr>
            <mpreg.test.port>${test.port}</mpreg.test.port>
            <mpreg.test.https-port>${test.https.port}</mpreg.test.https-port>
            <mpreg.test.tls>clients</mpreg.test.tls>
            <mpreg.test.keys>${keys}</mpreg.test.keys>
            <mpreg.test.health>http://127.0.0.1:${test.port}/health</mpreg.test.health>
            <mpreg.test.ear>${project.basedir}/../../mpreg-ear/target/mpreg.ear</mpreg.test.ear>
            <mpreg.test.sample>${project.basedir}/../sample/target/desk.war</mpreg.test.sample>
            <mpreg.test.orders>${project.basedir}/../orders/target/orders.war</mpreg.test.orders>
            <mpreg.test.postgresql>${project.basedir}/../orders/postgresql</mpreg.test.postgresql>
            <mpreg.test.mariadb>${project.basedir}/../orders/mariadb</mpreg.test.mariadb>
            <mpreg.test.cli>${project.basedir}/../cli/mpreg</mpreg.test.cli>
            <mpreg.test.manual>${project.basedir}/../../docs/README.md</mpreg.test.manual>
            <mpreg.test.npm>${project.basedir}/../../mpreg-web/target/mpreg-${project.version}.tgz</mpreg.test.npm>
            <mpreg.test.generator>${project.basedir}/../contract/target/dependency/openapi-generator-cli.jar</mpreg.test.generator>
            <mpreg.test.console>${project.basedir}/../../mpreg-web/src/test/js/console.browser.mjs</mpreg.test.console>
            <!-- Browsers speak HTTP/2 over TLS; on WildFly they use the plain port. -->
            <mpreg.test.console-tls>true</mpreg.test.console-tls>
            <mpreg.test.api>${project.basedir}/../../mpreg-api/target/mpreg-api-${project.version}.jar</mpreg.test.api>
            <mpreg.test.log>${project.build.directory}/usr/servers/contract/logs/messages.log</mpreg.test.log>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

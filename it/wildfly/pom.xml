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
  <artifactId>mpreg-it-wildfly</artifactId>
  <name>MPREG :: Contract suite on wildfly</name>
  <properties>
    <test.port>21390</test.port>
    <test.https.port>21753</test.https.port>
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
      <groupId>org.wildfly.arquillian</groupId>
      <artifactId>wildfly-arquillian-container-managed</artifactId>
      <version>${arquillian.wildfly.version}</version>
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
                <property name="base" location="${project.build.directory}/base"/>
                <property name="module" location="${project.build.directory}/modules/mpreg/api/main"/>
                <property name="drivers" location="${project.build.directory}/modules/drivers/main"/>
                <property name="home" location="${servers}/${wildfly.distribution}-${wildfly.version}"/>
                <property name="secured" location="../../liberty-config/src/main/wildfly/secured.cli"/>
                <property name="configured" location="${project.build.directory}/${wildfly.distribution}-${wildfly.version}.xml"/>
                <delete dir="${base}"/>
                <copy todir="${base}">
                  <fileset dir="${home}/standalone"/>
                </copy>
                <uptodate property="current" targetfile="${configured}">
                  <srcresources>
                    <file file="${home}/standalone/configuration/standalone-mpreg.xml"/>
                    <file file="${secured}"/>
                    <file file="src/test/wildfly/drivers.cli"/>
                    <file file="pom.xml"/>
                  </srcresources>
                </uptodate>
                <sequential xmlns:unless="ant:unless" unless:set="current">
                  <!-- First without its optional paragraphs, then whole, then once more: the suite tests the result. -->
                  <copy file="${secured}" tofile="${base}/trimmed.cli"/>
                  <replaceregexp file="${base}/trimmed.cli" match="# Optional.*?end-if" replace="" flags="gs"/>
                  <concat destfile="${base}/secured.cli">
                    <file file="${base}/trimmed.cli"/>
                    <file file="${secured}"/>
                    <file file="${secured}"/>
                    <file file="src/test/wildfly/drivers.cli"/>
                    <filterchain><tokenfilter><filetokenizer/><replaceregex pattern="stop-embedded-server.*?embed-server [^\n]*" replace="" flags="gs"/></tokenfilter></filterchain>
                  </concat>
                  <exec executable="${home}/bin/jboss-cli.sh" output="${project.build.directory}/jboss-cli.log" resultproperty="exit">
                    <env key="JAVA_OPTS" value="-Xmx256m ${short-lived.argLine} -Djboss.server.base.dir=${base} -Dtokens.store=${keys}/tokens.p12"/>
                    <arg value="--file=${base}/secured.cli"/>
                  </exec>
                  <fail message="jboss-cli failed, see ${project.build.directory}/jboss-cli.log">
                    <condition><isfailure code="${exit}"/></condition>
                  </fail>
                  <copy file="${base}/configuration/standalone-mpreg.xml" tofile="${configured}" overwrite="true"/>
                </sequential>
                <copy file="${configured}" tofile="${base}/configuration/standalone-mpreg.xml" overwrite="true"/>
                <!-- Users ann, bob and cleo, whose passwords are NAME-secret; the digests are those of WildFly's add-user script. -->
                <echo file="${base}/configuration/application-users.properties">ann=29fa363c6f361fe427800d309a4d66f0${line.separator}bob=8953c07c6fdccfba5a772611b245eb31${line.separator}cleo=bbeb2d00ab831de33910d8300e64247a${line.separator}</echo>
                <echo file="${base}/configuration/application-roles.properties">ann=mpreg-admin${line.separator}cleo=clerk${line.separator}</echo>
                <copy file="${project.basedir}/../../mpreg-api/target/mpreg-api-${project.version}.jar" tofile="${module}/mpreg-api.jar" overwrite="true"/>
                <copy file="${project.basedir}/../../liberty-config/src/main/wildfly/module.xml" tofile="${module}/module.xml" overwrite="true"/>
                <copy file="${com.h2database:h2:jar}" tofile="${drivers}/h2.jar" overwrite="true"/>
                <copy file="${org.postgresql:postgresql:jar}" tofile="${drivers}/postgresql.jar" overwrite="true"/>
                <copy file="${org.mariadb.jdbc:mariadb-java-client:jar}" tofile="${drivers}/mariadb.jar" overwrite="true"/>
                <copy file="src/test/wildfly/module.xml" todir="${drivers}" overwrite="true"/>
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
            <arquillian.launch>wildfly</arquillian.launch>
            <server.options>-Xms512m ${short-lived.argLine} ${coverage.agent}</server.options>
            <wildfly.home>${servers}/${wildfly.distribution}-${wildfly.version}</wildfly.home>
            <wildfly.base>${project.build.directory}/base</wildfly.base>
            <wildfly.modules>${project.build.directory}/modules</wildfly.modules>
            <wildfly.offset>13310</wildfly.offset>
            <wildfly.management>23300</wildfly.management>
            <mpreg.test.port>${test.port}</mpreg.test.port>
            <mpreg.test.https-port>${test.https.port}</mpreg.test.https-port>
            <mpreg.test.tls>node</mpreg.test.tls>
            <mpreg.test.keys>${keys}</mpreg.test.keys>
            <mpreg.test.health>http://127.0.0.1:23300/health</mpreg.test.health>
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
            <mpreg.test.api>${project.basedir}/../../mpreg-api/target/mpreg-api-${project.version}.jar</mpreg.test.api>
            <mpreg.test.log>${project.build.directory}/base/log/server.log</mpreg.test.log>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="shop">
    <jta-data-source>java:/jdbc/shop</jta-data-source>
    <class>example.PersistenceTest$Receipt</class>
    <class>example.ProcessGuideTest$Note</class>
    <class>example.readme.Invoice</class>
    <class>example.readme.Order</class>
    <exclude-unlisted-classes/>
    <validation-mode>NONE</validation-mode>
    <properties>
      <property name="hibernate.hbm2ddl.auto" value="update"/>
    </properties>
  </persistence-unit>
</persistence>

<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence"
             xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
             xsi:schemaLocation="https://jakarta.ee/xml/ns/persistence https://jakarta.ee/xml/ns/persistence/persistence_3_0.xsd"
             version="3.0">
  <persistence-unit name="orders">
    <jta-data-source>jdbc/order-desk</jta-data-source>
    <shared-cache-mode>NONE</shared-cache-mode>
    <properties>
      <!-- The script has no foreign key and no unique order_id, so that a wrong invoice would show. -->
      <property name="jakarta.persistence.schema-generation.database.action" value="create"/>
      <property name="jakarta.persistence.schema-generation.create-source" value="script"/>
      <property name="jakarta.persistence.schema-generation.create-script-source" value="META-INF/orders.sql"/>
    </properties>
  </persistence-unit>
</persistence>

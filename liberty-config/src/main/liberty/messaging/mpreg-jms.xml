<?xml version="1.0" encoding="UTF-8"?>
<!-- Makes MPREG the server's default provider of Jakarta Messaging.
     Put this file in configDropins/defaults, and mpreg-jms.rar beside server.xml. -->
<server>
  <featureManager>
    <feature>messaging-3.1</feature>
    <feature>mdb-4.0</feature>
    <feature>jndi-1.0</feature>
  </featureManager>

  <resourceAdapter id="mpreg-jms" location="${server.config.dir}/mpreg-jms.rar">
    <classloader commonLibraryRef="mpreg"/>
  </resourceAdapter>

  <!-- Otherwise recovery waits for the first transaction, and the messages of prepared ones stay held until then. -->
  <transaction recoverOnStartup="true"/>

  <!-- This id makes it the default. Sessions outside JTA may be transacted, as with Liberty's own engine. -->
  <jmsConnectionFactory id="DefaultJMSConnectionFactory" jndiName="jms/mpreg">
    <properties.mpreg-jms localTransactions="true"/>
  </jmsConnectionFactory>
</server>

<?xml version="1.0" encoding="UTF-8"?>
<!-- The drop-in of the container. Its entry point writes key store and users to the included file. -->
<server>
  <include location="/tmp/mpreg/server.xml" optional="true"/>

  <!-- Prepared transactions must outlive the container, like the messages that they hold. -->
  <transaction transactionLogDirectory="${env.MPREG_NODE_DATA_DIR}/transactions"/>
</server>

io.mpreg.jms.ClientSource is extensible
io.mpreg.jms.ClientSource is public abstract interface
io.mpreg.jms.ClientSource method open(java.lang.String, java.lang.String) public io.mpreg.api.MpregClient
io.mpreg.jms.ClientSource requires open(java.lang.String, java.lang.String)
io.mpreg.jms.MpregConnectionFactory constructor () public
io.mpreg.jms.MpregConnectionFactory constructor (io.mpreg.api.MpregClient) public
io.mpreg.jms.MpregConnectionFactory constructor (io.mpreg.client.RemoteOptions) public
io.mpreg.jms.MpregConnectionFactory constructor (io.mpreg.jms.ClientSource) public
io.mpreg.jms.MpregConnectionFactory constructor (java.lang.String) public
io.mpreg.jms.MpregConnectionFactory extends jakarta.jms.QueueConnectionFactory
io.mpreg.jms.MpregConnectionFactory extends jakarta.jms.TopicConnectionFactory
io.mpreg.jms.MpregConnectionFactory extends jakarta.jms.XAQueueConnectionFactory
io.mpreg.jms.MpregConnectionFactory extends jakarta.jms.XATopicConnectionFactory
io.mpreg.jms.MpregConnectionFactory extends java.io.Serializable
io.mpreg.jms.MpregConnectionFactory extends java.lang.Object
io.mpreg.jms.MpregConnectionFactory is public final class
io.mpreg.jms.MpregConnectionFactory method clientId(java.lang.String) public io.mpreg.jms.MpregConnectionFactory
io.mpreg.jms.MpregConnectionFactory method createConnection() throws (jakarta.jms.JMSException) public jakarta.jms.Connection
io.mpreg.jms.MpregConnectionFactory method createConnection(java.lang.String, java.lang.String) throws (jakarta.jms.JMSException) public jakarta.jms.Connection
io.mpreg.jms.MpregConnectionFactory method createContext() public jakarta.jms.JMSContext
io.mpreg.jms.MpregConnectionFactory method createContext(int) public jakarta.jms.JMSContext
io.mpreg.jms.MpregConnectionFactory method createContext(java.lang.String, java.lang.String) public jakarta.jms.JMSContext
io.mpreg.jms.MpregConnectionFactory method createContext(java.lang.String, java.lang.String, int) public jakarta.jms.JMSContext
io.mpreg.jms.MpregConnectionFactory method createQueueConnection() throws (jakarta.jms.JMSException) public jakarta.jms.QueueConnection
io.mpreg.jms.MpregConnectionFactory method createQueueConnection(java.lang.String, java.lang.String) throws (jakarta.jms.JMSException) public jakarta.jms.QueueConnection
io.mpreg.jms.MpregConnectionFactory method createQueues(boolean) public io.mpreg.jms.MpregConnectionFactory
io.mpreg.jms.MpregConnectionFactory method createTopicConnection() throws (jakarta.jms.JMSException) public jakarta.jms.TopicConnection
io.mpreg.jms.MpregConnectionFactory method createTopicConnection(java.lang.String, java.lang.String) throws (jakarta.jms.JMSException) public jakarta.jms.TopicConnection
io.mpreg.jms.MpregConnectionFactory method createXAConnection() throws (jakarta.jms.JMSException) public jakarta.jms.XAConnection
io.mpreg.jms.MpregConnectionFactory method createXAConnection(java.lang.String, java.lang.String) throws (jakarta.jms.JMSException) public jakarta.jms.XAConnection
io.mpreg.jms.MpregConnectionFactory method createXAContext() public jakarta.jms.XAJMSContext
io.mpreg.jms.MpregConnectionFactory method createXAContext(java.lang.String, java.lang.String) public jakarta.jms.XAJMSContext
io.mpreg.jms.MpregConnectionFactory method createXAQueueConnection() throws (jakarta.jms.JMSException) public jakarta.jms.XAQueueConnection
io.mpreg.jms.MpregConnectionFactory method createXAQueueConnection(java.lang.String, java.lang.String) throws (jakarta.jms.JMSException) public jakarta.jms.XAQueueConnection
io.mpreg.jms.MpregConnectionFactory method createXATopicConnection() throws (jakarta.jms.JMSException) public jakarta.jms.XATopicConnection
io.mpreg.jms.MpregConnectionFactory method createXATopicConnection(java.lang.String, java.lang.String) throws (jakarta.jms.JMSException) public jakarta.jms.XATopicConnection
io.mpreg.jms.MpregConnectionFactory method objectFilter(java.lang.String) public io.mpreg.jms.MpregConnectionFactory
io.mpreg.jms.MpregConnectionFactory method prefetch(int) public io.mpreg.jms.MpregConnectionFactory
io.mpreg.jms.MpregConnectionFactory method threads(io.mpreg.client.ClientThreads) public io.mpreg.jms.MpregConnectionFactory
io.mpreg.jms.MpregConnectionFactory method user(java.lang.String, java.lang.String) public io.mpreg.jms.MpregConnectionFactory
io.mpreg.jms.adapter.AdapterProperties extends java.io.Serializable
io.mpreg.jms.adapter.AdapterProperties extends java.lang.Object
io.mpreg.jms.adapter.AdapterProperties is extensible
io.mpreg.jms.adapter.AdapterProperties is public abstract class
io.mpreg.jms.adapter.AdapterProperties method getApplication() public java.lang.String
io.mpreg.jms.adapter.AdapterProperties method getCreateQueues() public java.lang.String
io.mpreg.jms.adapter.AdapterProperties method getIdentity() public java.lang.String
io.mpreg.jms.adapter.AdapterProperties method getIgnoreLogins() public java.lang.String
io.mpreg.jms.adapter.AdapterProperties method getObjectFilter() public java.lang.String
io.mpreg.jms.adapter.AdapterProperties method getPassword() public java.lang.String
io.mpreg.jms.adapter.AdapterProperties method getRoles() public java.lang.String
io.mpreg.jms.adapter.AdapterProperties method getUrl() public java.lang.String
io.mpreg.jms.adapter.AdapterProperties method getUser() public java.lang.String
io.mpreg.jms.adapter.AdapterProperties method getUserName() public java.lang.String
io.mpreg.jms.adapter.AdapterProperties method setApplication(java.lang.String) public void
io.mpreg.jms.adapter.AdapterProperties method setCreateQueues(java.lang.String) public void
io.mpreg.jms.adapter.AdapterProperties method setIdentity(java.lang.String) public void
io.mpreg.jms.adapter.AdapterProperties method setIgnoreLogins(java.lang.String) public void
io.mpreg.jms.adapter.AdapterProperties method setObjectFilter(java.lang.String) public void
io.mpreg.jms.adapter.AdapterProperties method setPassword(java.lang.String) public void
io.mpreg.jms.adapter.AdapterProperties method setRoles(java.lang.String) public void
io.mpreg.jms.adapter.AdapterProperties method setUrl(java.lang.String) public void
io.mpreg.jms.adapter.AdapterProperties method setUser(java.lang.String) public void
io.mpreg.jms.adapter.AdapterProperties method setUserName(java.lang.String) public void
io.mpreg.jms.adapter.MpregActivationSpec constructor () public
io.mpreg.jms.adapter.MpregActivationSpec extends io.mpreg.jms.adapter.AdapterProperties
io.mpreg.jms.adapter.MpregActivationSpec extends jakarta.resource.spi.ActivationSpec
io.mpreg.jms.adapter.MpregActivationSpec is public final class
io.mpreg.jms.adapter.MpregActivationSpec method getAcknowledgeMode() public java.lang.String
io.mpreg.jms.adapter.MpregActivationSpec method getClientID() public java.lang.String
io.mpreg.jms.adapter.MpregActivationSpec method getClientId() public java.lang.String
io.mpreg.jms.adapter.MpregActivationSpec method getConnectionFactoryLookup() public java.lang.String
io.mpreg.jms.adapter.MpregActivationSpec method getDestination() public java.lang.String
io.mpreg.jms.adapter.MpregActivationSpec method getDestinationLookup() public java.lang.String
io.mpreg.jms.adapter.MpregActivationSpec method getDestinationType() public java.lang.String
io.mpreg.jms.adapter.MpregActivationSpec method getMaxConcurrency() public java.lang.String
io.mpreg.jms.adapter.MpregActivationSpec method getMaxSession() public java.lang.String
io.mpreg.jms.adapter.MpregActivationSpec method getMessageSelector() public java.lang.String
io.mpreg.jms.adapter.MpregActivationSpec method getPrefetch() public java.lang.String
io.mpreg.jms.adapter.MpregActivationSpec method getResourceAdapter() public jakarta.resource.spi.ResourceAdapter
io.mpreg.jms.adapter.MpregActivationSpec method getShareSubscriptions() public java.lang.String
io.mpreg.jms.adapter.MpregActivationSpec method getSubscriptionDurability() public java.lang.String
io.mpreg.jms.adapter.MpregActivationSpec method getSubscriptionName() public java.lang.String
io.mpreg.jms.adapter.MpregActivationSpec method setAcknowledgeMode(java.lang.String) public void
io.mpreg.jms.adapter.MpregActivationSpec method setClientID(java.lang.String) public void
io.mpreg.jms.adapter.MpregActivationSpec method setClientId(java.lang.String) public void
io.mpreg.jms.adapter.MpregActivationSpec method setConnectionFactoryLookup(java.lang.String) public void
io.mpreg.jms.adapter.MpregActivationSpec method setDestination(java.lang.String) public void
io.mpreg.jms.adapter.MpregActivationSpec method setDestinationLookup(java.lang.String) public void
io.mpreg.jms.adapter.MpregActivationSpec method setDestinationType(java.lang.String) public void
io.mpreg.jms.adapter.MpregActivationSpec method setMaxConcurrency(java.lang.String) public void
io.mpreg.jms.adapter.MpregActivationSpec method setMaxSession(java.lang.String) public void
io.mpreg.jms.adapter.MpregActivationSpec method setMessageSelector(java.lang.String) public void
io.mpreg.jms.adapter.MpregActivationSpec method setPrefetch(java.lang.String) public void
io.mpreg.jms.adapter.MpregActivationSpec method setResourceAdapter(jakarta.resource.spi.ResourceAdapter) public void
io.mpreg.jms.adapter.MpregActivationSpec method setShareSubscriptions(java.lang.String) public void
io.mpreg.jms.adapter.MpregActivationSpec method setSubscriptionDurability(java.lang.String) public void
io.mpreg.jms.adapter.MpregActivationSpec method setSubscriptionName(java.lang.String) public void
io.mpreg.jms.adapter.MpregActivationSpec method validate() throws (jakarta.resource.spi.InvalidPropertyException) public void
io.mpreg.jms.adapter.MpregManagedConnectionFactory constructor () public
io.mpreg.jms.adapter.MpregManagedConnectionFactory extends io.mpreg.jms.adapter.AdapterProperties
io.mpreg.jms.adapter.MpregManagedConnectionFactory extends jakarta.resource.spi.ManagedConnectionFactory
io.mpreg.jms.adapter.MpregManagedConnectionFactory extends jakarta.resource.spi.ResourceAdapterAssociation
io.mpreg.jms.adapter.MpregManagedConnectionFactory is extensible
io.mpreg.jms.adapter.MpregManagedConnectionFactory is public class
io.mpreg.jms.adapter.MpregManagedConnectionFactory method createConnectionFactory() throws (jakarta.resource.ResourceException) public java.lang.Object
io.mpreg.jms.adapter.MpregManagedConnectionFactory method createConnectionFactory(jakarta.resource.spi.ConnectionManager) throws (jakarta.resource.ResourceException) public java.lang.Object
io.mpreg.jms.adapter.MpregManagedConnectionFactory method createManagedConnection(javax.security.auth.Subject, jakarta.resource.spi.ConnectionRequestInfo) throws (jakarta.resource.ResourceException) public jakarta.resource.spi.ManagedConnection
io.mpreg.jms.adapter.MpregManagedConnectionFactory method equals(java.lang.Object) public boolean
io.mpreg.jms.adapter.MpregManagedConnectionFactory method getClientId() public java.lang.String
io.mpreg.jms.adapter.MpregManagedConnectionFactory method getLocalTransactions() public java.lang.String
io.mpreg.jms.adapter.MpregManagedConnectionFactory method getLogWriter() public java.io.PrintWriter
io.mpreg.jms.adapter.MpregManagedConnectionFactory method getResourceAdapter() public jakarta.resource.spi.ResourceAdapter
io.mpreg.jms.adapter.MpregManagedConnectionFactory method getTransactional() public java.lang.String
io.mpreg.jms.adapter.MpregManagedConnectionFactory method hashCode() public int
io.mpreg.jms.adapter.MpregManagedConnectionFactory method matchManagedConnections(java.util.Set, javax.security.auth.Subject, jakarta.resource.spi.ConnectionRequestInfo) public jakarta.resource.spi.ManagedConnection
io.mpreg.jms.adapter.MpregManagedConnectionFactory method setClientId(java.lang.String) public void
io.mpreg.jms.adapter.MpregManagedConnectionFactory method setLocalTransactions(java.lang.String) public void
io.mpreg.jms.adapter.MpregManagedConnectionFactory method setLogWriter(java.io.PrintWriter) public void
io.mpreg.jms.adapter.MpregManagedConnectionFactory method setResourceAdapter(jakarta.resource.spi.ResourceAdapter) public void
io.mpreg.jms.adapter.MpregManagedConnectionFactory method setTransactional(java.lang.String) public void
io.mpreg.jms.adapter.MpregManagedQueueConnectionFactory constructor () public
io.mpreg.jms.adapter.MpregManagedQueueConnectionFactory extends io.mpreg.jms.adapter.MpregManagedConnectionFactory
io.mpreg.jms.adapter.MpregManagedQueueConnectionFactory is public final class
io.mpreg.jms.adapter.MpregManagedTopicConnectionFactory constructor () public
io.mpreg.jms.adapter.MpregManagedTopicConnectionFactory extends io.mpreg.jms.adapter.MpregManagedConnectionFactory
io.mpreg.jms.adapter.MpregManagedTopicConnectionFactory is public final class
io.mpreg.jms.adapter.MpregResourceAdapter constructor () public
io.mpreg.jms.adapter.MpregResourceAdapter extends io.mpreg.jms.adapter.AdapterProperties
io.mpreg.jms.adapter.MpregResourceAdapter extends jakarta.resource.spi.ResourceAdapter
io.mpreg.jms.adapter.MpregResourceAdapter is public final class
io.mpreg.jms.adapter.MpregResourceAdapter method endpointActivation(jakarta.resource.spi.endpoint.MessageEndpointFactory, jakarta.resource.spi.ActivationSpec) throws (jakarta.resource.ResourceException) public void
io.mpreg.jms.adapter.MpregResourceAdapter method endpointDeactivation(jakarta.resource.spi.endpoint.MessageEndpointFactory, jakarta.resource.spi.ActivationSpec) public void
io.mpreg.jms.adapter.MpregResourceAdapter method equals(java.lang.Object) public boolean
io.mpreg.jms.adapter.MpregResourceAdapter method getXAResources(jakarta.resource.spi.ActivationSpec[]) throws (jakarta.resource.ResourceException) public javax.transaction.xa.XAResource[]
io.mpreg.jms.adapter.MpregResourceAdapter method hashCode() public int
io.mpreg.jms.adapter.MpregResourceAdapter method start(jakarta.resource.spi.BootstrapContext) throws (jakarta.resource.spi.ResourceAdapterInternalException) public void
io.mpreg.jms.adapter.MpregResourceAdapter method stop() public void
io.mpreg.jms.destination.AdministeredDestination extends io.mpreg.jms.destination.MpregDestination
io.mpreg.jms.destination.AdministeredDestination extends javax.naming.Referenceable
io.mpreg.jms.destination.AdministeredDestination is public abstract class
io.mpreg.jms.destination.AdministeredDestination method getDestinationName() public java.lang.String
io.mpreg.jms.destination.AdministeredDestination method getJson() public java.lang.Boolean
io.mpreg.jms.destination.AdministeredDestination method getReference() public javax.naming.Reference
io.mpreg.jms.destination.AdministeredDestination method isTemporary() public boolean
io.mpreg.jms.destination.AdministeredDestination method sendsJson() public boolean
io.mpreg.jms.destination.AdministeredDestination method setDestinationName(java.lang.String) public void
io.mpreg.jms.destination.AdministeredDestination method setJson(java.lang.Boolean) public void
io.mpreg.jms.destination.DestinationFactory constructor () public
io.mpreg.jms.destination.DestinationFactory extends java.lang.Object
io.mpreg.jms.destination.DestinationFactory extends javax.naming.spi.ObjectFactory
io.mpreg.jms.destination.DestinationFactory is public final class
io.mpreg.jms.destination.DestinationFactory method getObjectInstance(java.lang.Object, javax.naming.Name, javax.naming.Context, java.util.Hashtable<?, ?>) public java.lang.Object
io.mpreg.jms.destination.MpregQueue constructor () public
io.mpreg.jms.destination.MpregQueue constructor (java.lang.String) public
io.mpreg.jms.destination.MpregQueue extends io.mpreg.jms.destination.AdministeredDestination
io.mpreg.jms.destination.MpregQueue extends jakarta.jms.Queue
io.mpreg.jms.destination.MpregQueue is public final class
io.mpreg.jms.destination.MpregQueue method getQueueName() public java.lang.String
io.mpreg.jms.destination.MpregQueue method setQueueName(java.lang.String) public void
io.mpreg.jms.destination.MpregTopic constructor () public
io.mpreg.jms.destination.MpregTopic constructor (java.lang.String) public
io.mpreg.jms.destination.MpregTopic extends io.mpreg.jms.destination.AdministeredDestination
io.mpreg.jms.destination.MpregTopic extends jakarta.jms.Topic
io.mpreg.jms.destination.MpregTopic is public final class
io.mpreg.jms.destination.MpregTopic method getTopicName() public java.lang.String
io.mpreg.jms.destination.MpregTopic method setTopicName(java.lang.String) public void

io.mpreg.jms.FactoryReferences constructor () public
io.mpreg.jms.FactoryReferences extends java.lang.Object
io.mpreg.jms.FactoryReferences extends javax.naming.spi.ObjectFactory
io.mpreg.jms.FactoryReferences is public final class
io.mpreg.jms.FactoryReferences method getObjectInstance(java.lang.Object, javax.naming.Name, javax.naming.Context, java.util.Hashtable<?, ?>) public java.lang.Object
io.mpreg.jms.MpregConnectionFactory extends javax.naming.Referenceable
io.mpreg.jms.MpregConnectionFactory method getReference() public javax.naming.Reference
io.mpreg.jms.adapter.MpregActivationSpec method getMaxSessions() public java.lang.String
io.mpreg.jms.adapter.MpregActivationSpec method setMaxSessions(java.lang.String) public void

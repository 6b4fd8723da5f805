io.mpreg.reactive.MpregConnector constructor () public
io.mpreg.reactive.MpregConnector extends java.lang.Object
io.mpreg.reactive.MpregConnector extends org.eclipse.microprofile.reactive.messaging.spi.IncomingConnectorFactory
io.mpreg.reactive.MpregConnector extends org.eclipse.microprofile.reactive.messaging.spi.OutgoingConnectorFactory
io.mpreg.reactive.MpregConnector is extensible
io.mpreg.reactive.MpregConnector is public class
io.mpreg.reactive.MpregConnector method getPublisherBuilder(org.eclipse.microprofile.config.Config) public org.eclipse.microprofile.reactive.streams.operators.PublisherBuilder<? extends org.eclipse.microprofile.reactive.messaging.Message<?>>
io.mpreg.reactive.MpregConnector method getSubscriberBuilder(org.eclipse.microprofile.config.Config) public org.eclipse.microprofile.reactive.streams.operators.SubscriberBuilder<? extends org.eclipse.microprofile.reactive.messaging.Message<?>, java.lang.Void>
io.mpreg.reactive.MpregMetadata constructor (io.mpreg.api.Ulid, java.util.Optional<java.lang.String>, io.mpreg.api.Headers, java.time.Instant, int, boolean) public
io.mpreg.reactive.MpregMetadata extends java.lang.Record
io.mpreg.reactive.MpregMetadata is public final record
io.mpreg.reactive.MpregMetadata method attempt() public int
io.mpreg.reactive.MpregMetadata method equals(java.lang.Object) public boolean
io.mpreg.reactive.MpregMetadata method hashCode() public int
io.mpreg.reactive.MpregMetadata method headers() public io.mpreg.api.Headers
io.mpreg.reactive.MpregMetadata method id() public io.mpreg.api.Ulid
io.mpreg.reactive.MpregMetadata method redelivered() public boolean
io.mpreg.reactive.MpregMetadata method timestamp() public java.time.Instant
io.mpreg.reactive.MpregMetadata method toString() public java.lang.String
io.mpreg.reactive.MpregMetadata method topic() public java.util.Optional<java.lang.String>

io.mpreg.api.Correlation extends java.lang.Object
io.mpreg.api.Correlation is public final class
io.mpreg.api.Correlation method call(java.lang.String, java.util.function.Supplier<T>) public static T
io.mpreg.api.Correlation method current() public static java.util.Optional<java.lang.String>
io.mpreg.api.Correlation method enter(java.lang.Object) public static java.lang.Object
io.mpreg.api.Correlation method enterBatch() public static java.lang.Object
io.mpreg.api.Correlation method leave(java.lang.Object) public static void
io.mpreg.api.Correlation method onto(io.mpreg.api.Headers) public static io.mpreg.api.Headers
io.mpreg.api.Correlation method run(java.lang.String, java.lang.Runnable) public static void
io.mpreg.api.Headers field ROLES public static final java.lang.String = mpreg.roles
io.mpreg.api.Headers method roles() public java.util.Set<java.lang.String>
io.mpreg.api.Message method principal() public java.util.Optional<java.lang.String>
io.mpreg.api.Message method roles() public java.util.Set<java.lang.String>
io.mpreg.api.MpregClient method explain(java.lang.String, io.mpreg.api.Guarantee) public io.mpreg.api.route.Explanation
io.mpreg.api.MpregClient method explain(java.lang.String, io.mpreg.api.route.RouteKind) public io.mpreg.api.route.Explanation
io.mpreg.api.MpregClient method routing() public io.mpreg.api.route.RoutingClient
io.mpreg.api.MpregClient method transactions() public io.mpreg.api.transaction.TransactionClient
io.mpreg.api.cache.CacheClient method change(java.lang.String, io.mpreg.api.cache.AtomicOperation, java.lang.Object, java.lang.Object) public boolean
io.mpreg.api.cache.CacheClient method getOrReserve(java.lang.String, io.mpreg.api.cache.PutOptions) public io.mpreg.api.cache.CacheLookup
io.mpreg.api.cache.CacheClient method removeRegion() public boolean
io.mpreg.api.cache.CacheLookup constructor (java.util.Optional<io.mpreg.api.Value>, java.util.Optional<io.mpreg.api.cache.CacheReservation>) public
io.mpreg.api.cache.CacheLookup extends java.lang.Record
io.mpreg.api.cache.CacheLookup is public final record
io.mpreg.api.cache.CacheLookup method equals(java.lang.Object) public boolean
io.mpreg.api.cache.CacheLookup method hashCode() public int
io.mpreg.api.cache.CacheLookup method reservation() public java.util.Optional<io.mpreg.api.cache.CacheReservation>
io.mpreg.api.cache.CacheLookup method toString() public java.lang.String
io.mpreg.api.cache.CacheLookup method value() public java.util.Optional<io.mpreg.api.Value>
io.mpreg.api.cache.CacheReservation extends java.lang.AutoCloseable
io.mpreg.api.cache.CacheReservation is extensible
io.mpreg.api.cache.CacheReservation is public abstract interface
io.mpreg.api.cache.CacheReservation method close() public void
io.mpreg.api.cache.CacheReservation method generation() public java.lang.String
io.mpreg.api.cache.CacheReservation method keep(java.lang.Object) public boolean
io.mpreg.api.cache.CacheReservation method keep(java.lang.Object, io.mpreg.api.cache.PutOptions) public boolean
io.mpreg.api.cache.CacheReservation requires close()
io.mpreg.api.cache.CacheReservation requires generation()
io.mpreg.api.cache.CacheReservation requires keep(java.lang.Object)
io.mpreg.api.cache.CacheReservation requires keep(java.lang.Object, io.mpreg.api.cache.PutOptions)
io.mpreg.api.cache.CacheStats constructor (long, long, double, long, long, long, double, long, long, long, long) public
io.mpreg.api.cache.CacheStats method memoryEvictions() public long
io.mpreg.api.cdi.JoinedInvalidateInterceptor extends java.lang.Object
io.mpreg.api.cdi.JoinedInvalidateInterceptor is extensible
io.mpreg.api.cdi.JoinedInvalidateInterceptor is public class
io.mpreg.api.cdi.Literals method transactions(io.mpreg.api.jta.TransactionMode) public static io.mpreg.api.jta.MpregTransactions
io.mpreg.api.jta.MpregTransactions extends java.lang.annotation.Annotation
io.mpreg.api.jta.MpregTransactions has @java.lang.annotation.Documented()
io.mpreg.api.jta.MpregTransactions has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.jta.MpregTransactions has @java.lang.annotation.Target({FIELD, METHOD, PARAMETER})
io.mpreg.api.jta.MpregTransactions is extensible
io.mpreg.api.jta.MpregTransactions is public abstract @interface
io.mpreg.api.jta.MpregTransactions method value() public io.mpreg.api.jta.TransactionMode
io.mpreg.api.jta.MpregTransactions requires value()
io.mpreg.api.jta.TransactionMode extends java.lang.Enum<io.mpreg.api.jta.TransactionMode>
io.mpreg.api.jta.TransactionMode field IGNORE public static final io.mpreg.api.jta.TransactionMode
io.mpreg.api.jta.TransactionMode field JOIN public static final io.mpreg.api.jta.TransactionMode
io.mpreg.api.jta.TransactionMode is enum
io.mpreg.api.jta.TransactionMode method valueOf(java.lang.String) public static io.mpreg.api.jta.TransactionMode
io.mpreg.api.jta.TransactionMode method values() public static io.mpreg.api.jta.TransactionMode[]
io.mpreg.api.monitor.HealthReport constructor (io.mpreg.api.monitor.HealthStatus, double, java.util.Map<io.mpreg.api.MpregSystem, io.mpreg.api.monitor.HealthReport$SystemHealth>, java.util.Map<io.mpreg.api.monitor.HealthStatus, java.lang.Integer>, java.util.List<java.lang.String>) public
io.mpreg.api.monitor.HealthReport method shortages() public java.util.List<java.lang.String>
io.mpreg.api.queue.Consumer method ended() public java.util.concurrent.CompletionStage<java.lang.Void>
io.mpreg.api.queue.ConsumerSpec field MAX_PREFETCH public static final int = 65535
io.mpreg.api.queue.Delivery method keepAlive(java.time.Duration) public java.util.concurrent.CompletionStage<java.lang.Boolean>
io.mpreg.api.queue.Delivery method principal() public java.util.Optional<java.lang.String>
io.mpreg.api.queue.Delivery method roles() public java.util.Set<java.lang.String>
io.mpreg.api.queue.MpregConsumer method ackTimeout() public java.lang.String default []
io.mpreg.api.queue.MpregConsumer method backoff() public java.lang.String default []
io.mpreg.api.queue.MpregConsumer method dedupe() public io.mpreg.api.queue.Dedupe[] default [[]]
io.mpreg.api.queue.MpregConsumer method dedupeWindow() public java.lang.String default []
io.mpreg.api.queue.MpregConsumer method maxDepth() public int default [-1]
io.mpreg.api.queue.MpregConsumer method maxRetries() public int default [-1]
io.mpreg.api.queue.MpregConsumer method maxRunTime() public java.lang.String default []
io.mpreg.api.queue.QueueClient method configure(io.mpreg.api.queue.QueueSpec) public io.mpreg.api.queue.QueueSettings
io.mpreg.api.queue.QueueMessage constructor (java.lang.Object, java.util.Optional<java.lang.String>, io.mpreg.api.Headers, java.util.Optional<io.mpreg.api.Ulid>, io.mpreg.api.Guarantee, int, java.time.Duration, java.util.Optional<java.time.Duration>, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, int, java.util.Optional<java.time.Instant>, java.util.Optional<io.mpreg.api.jta.TransactionMode>) public
io.mpreg.api.queue.QueueMessage method transactions() public java.util.Optional<io.mpreg.api.jta.TransactionMode>
io.mpreg.api.queue.QueueMessage method transactions(io.mpreg.api.jta.TransactionMode) public io.mpreg.api.queue.QueueMessage
io.mpreg.api.queue.QueueSpec constructor (java.lang.String, java.util.Optional<io.mpreg.api.queue.QueueType>, java.util.OptionalInt, java.util.OptionalInt, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>, java.util.Optional<io.mpreg.api.queue.Dedupe>, java.util.Optional<java.time.Duration>, java.util.Optional<java.lang.Boolean>, java.util.Optional<io.mpreg.api.queue.Durability>, java.util.Optional<java.lang.Boolean>, java.util.Optional<java.time.Duration>) public
io.mpreg.api.queue.QueueSpec method differences(io.mpreg.api.queue.QueueSettings) public java.util.Map<java.lang.String, io.mpreg.api.queue.QueueSpec$Difference>
io.mpreg.api.queue.QueueSpec method oneActive() public java.util.Optional<java.lang.Boolean>
io.mpreg.api.queue.QueueSpec method order() public java.util.Optional<io.mpreg.api.queue.QueueType>
io.mpreg.api.queue.QueueSpec$Difference constructor (java.lang.Object, java.lang.Object) public
io.mpreg.api.queue.QueueSpec$Difference extends java.lang.Record
io.mpreg.api.queue.QueueSpec$Difference is public static final record
io.mpreg.api.queue.QueueSpec$Difference method asked() public java.lang.Object
io.mpreg.api.queue.QueueSpec$Difference method equals(java.lang.Object) public boolean
io.mpreg.api.queue.QueueSpec$Difference method has() public java.lang.Object
io.mpreg.api.queue.QueueSpec$Difference method hashCode() public int
io.mpreg.api.queue.QueueSpec$Difference method toString() public java.lang.String
io.mpreg.api.queue.Refusal method release() public static io.mpreg.api.queue.Refusal
io.mpreg.api.queue.Refusal$Action field RELEASE public static final io.mpreg.api.queue.Refusal$Action
io.mpreg.api.queue.RoutedReceipt constructor (io.mpreg.api.Ulid, java.lang.String, java.util.List<java.lang.String>, java.util.List<java.lang.String>, io.mpreg.api.queue.SendStrategy, boolean) public
io.mpreg.api.queue.RoutedReceipt method awaitsCommit() public boolean
io.mpreg.api.queue.SendReceipt constructor (io.mpreg.api.Ulid, java.lang.String, boolean, io.mpreg.api.queue.Durability, boolean) public
io.mpreg.api.queue.SendReceipt method awaitsCommit() public boolean
io.mpreg.api.route.RouteKind extends java.lang.Enum<io.mpreg.api.route.RouteKind>
io.mpreg.api.route.RouteKind field CACHE public static final io.mpreg.api.route.RouteKind
io.mpreg.api.route.RouteKind field CONTROL public static final io.mpreg.api.route.RouteKind
io.mpreg.api.route.RouteKind field DATA public static final io.mpreg.api.route.RouteKind
io.mpreg.api.route.RouteKind field FEDERATION public static final io.mpreg.api.route.RouteKind
io.mpreg.api.route.RouteKind field PUBSUB public static final io.mpreg.api.route.RouteKind
io.mpreg.api.route.RouteKind field QUEUE public static final io.mpreg.api.route.RouteKind
io.mpreg.api.route.RouteKind field RPC public static final io.mpreg.api.route.RouteKind
io.mpreg.api.route.RouteKind is enum
io.mpreg.api.route.RouteKind method valueOf(java.lang.String) public static io.mpreg.api.route.RouteKind
io.mpreg.api.route.RouteKind method values() public static io.mpreg.api.route.RouteKind[]
io.mpreg.api.route.RoutePolicy constructor (java.lang.String, java.lang.String, java.util.Set<io.mpreg.api.route.RouteKind>, java.util.Set<io.mpreg.api.Priority>, boolean, java.util.OptionalInt, java.util.Optional<java.time.Duration>, java.util.OptionalDouble, java.util.OptionalDouble, int) public
io.mpreg.api.route.RoutePolicy extends java.lang.Record
io.mpreg.api.route.RoutePolicy is public final record
io.mpreg.api.route.RoutePolicy method equals(java.lang.Object) public boolean
io.mpreg.api.route.RoutePolicy method hashCode() public int
io.mpreg.api.route.RoutePolicy method kinds() public java.util.Set<io.mpreg.api.route.RouteKind>
io.mpreg.api.route.RoutePolicy method kinds(io.mpreg.api.route.RouteKind, io.mpreg.api.route.RouteKind[]) varargs public io.mpreg.api.route.RoutePolicy
io.mpreg.api.route.RoutePolicy method maxCost() public java.util.OptionalDouble
io.mpreg.api.route.RoutePolicy method maxCost(double) public io.mpreg.api.route.RoutePolicy
io.mpreg.api.route.RoutePolicy method maxHops() public java.util.OptionalInt
io.mpreg.api.route.RoutePolicy method maxHops(int) public io.mpreg.api.route.RoutePolicy
io.mpreg.api.route.RoutePolicy method maxLatency() public java.util.Optional<java.time.Duration>
io.mpreg.api.route.RoutePolicy method maxLatency(java.time.Duration) public io.mpreg.api.route.RoutePolicy
io.mpreg.api.route.RoutePolicy method minReliability() public java.util.OptionalDouble
io.mpreg.api.route.RoutePolicy method minReliability(double) public io.mpreg.api.route.RoutePolicy
io.mpreg.api.route.RoutePolicy method name() public java.lang.String
io.mpreg.api.route.RoutePolicy method of(java.lang.String, java.lang.String) public static io.mpreg.api.route.RoutePolicy
io.mpreg.api.route.RoutePolicy method order() public int
io.mpreg.api.route.RoutePolicy method order(int) public io.mpreg.api.route.RoutePolicy
io.mpreg.api.route.RoutePolicy method pattern() public java.lang.String
io.mpreg.api.route.RoutePolicy method preferLocal() public boolean
io.mpreg.api.route.RoutePolicy method preferLocal(boolean) public io.mpreg.api.route.RoutePolicy
io.mpreg.api.route.RoutePolicy method priorities() public java.util.Set<io.mpreg.api.Priority>
io.mpreg.api.route.RoutePolicy method priorities(io.mpreg.api.Priority, io.mpreg.api.Priority[]) varargs public io.mpreg.api.route.RoutePolicy
io.mpreg.api.route.RoutePolicy method toString() public java.lang.String
io.mpreg.api.route.RoutePolicyInfo constructor (io.mpreg.api.route.RoutePolicy, io.mpreg.api.route.RoutePolicyInfo$Source, long) public
io.mpreg.api.route.RoutePolicyInfo extends java.lang.Record
io.mpreg.api.route.RoutePolicyInfo is public final record
io.mpreg.api.route.RoutePolicyInfo method applied() public long
io.mpreg.api.route.RoutePolicyInfo method equals(java.lang.Object) public boolean
io.mpreg.api.route.RoutePolicyInfo method hashCode() public int
io.mpreg.api.route.RoutePolicyInfo method policy() public io.mpreg.api.route.RoutePolicy
io.mpreg.api.route.RoutePolicyInfo method source() public io.mpreg.api.route.RoutePolicyInfo$Source
io.mpreg.api.route.RoutePolicyInfo method toString() public java.lang.String
io.mpreg.api.route.RoutePolicyInfo$Source extends java.lang.Enum<io.mpreg.api.route.RoutePolicyInfo$Source>
io.mpreg.api.route.RoutePolicyInfo$Source field CONFIGURATION public static final io.mpreg.api.route.RoutePolicyInfo$Source
io.mpreg.api.route.RoutePolicyInfo$Source field OPERATION public static final io.mpreg.api.route.RoutePolicyInfo$Source
io.mpreg.api.route.RoutePolicyInfo$Source is enum
io.mpreg.api.route.RoutePolicyInfo$Source method valueOf(java.lang.String) public static io.mpreg.api.route.RoutePolicyInfo$Source
io.mpreg.api.route.RoutePolicyInfo$Source method values() public static io.mpreg.api.route.RoutePolicyInfo$Source[]
io.mpreg.api.route.RoutingClient is extensible
io.mpreg.api.route.RoutingClient is public abstract interface
io.mpreg.api.route.RoutingClient method policies() public java.util.List<io.mpreg.api.route.RoutePolicyInfo>
io.mpreg.api.route.RoutingClient method put(io.mpreg.api.route.RoutePolicy) public boolean
io.mpreg.api.route.RoutingClient method remove(java.lang.String) public boolean
io.mpreg.api.route.RoutingClient requires policies()
io.mpreg.api.route.RoutingClient requires put(io.mpreg.api.route.RoutePolicy)
io.mpreg.api.route.RoutingClient requires remove(java.lang.String)
io.mpreg.api.rpc.EventDependency constructor (java.lang.String, io.mpreg.api.rpc.EventDependency$Type, java.lang.String, java.util.Map<java.lang.String, java.lang.String>, java.lang.String, io.mpreg.api.rpc.EventDependency$Strategy, java.util.List<io.mpreg.api.rpc.EventDependency$Condition>, java.time.Duration, int, java.time.Duration, java.util.Optional<java.time.Duration>, boolean, java.lang.Object) public
io.mpreg.api.rpc.EventDependency method conditions() public java.util.List<io.mpreg.api.rpc.EventDependency$Condition>
io.mpreg.api.rpc.FunctionSpec constructor (java.lang.String, java.util.Optional<java.lang.String>, java.lang.String, java.util.Set<java.lang.String>, java.util.Set<java.lang.String>, boolean, int, java.lang.String, java.util.Map<java.lang.String, java.lang.String>, java.lang.String, java.util.Optional<io.mpreg.api.rpc.Cacheability>, java.util.List<java.lang.String>, java.util.Optional<java.lang.String>) public
io.mpreg.api.rpc.FunctionSpec method publishTo() public java.util.Optional<java.lang.String>
io.mpreg.api.rpc.FunctionSpec method publishTo(java.lang.String) public io.mpreg.api.rpc.FunctionSpec
io.mpreg.api.rpc.FunctionSpec method topics() public java.util.List<java.lang.String>
io.mpreg.api.rpc.FunctionSpec method topics(java.lang.String[]) varargs public io.mpreg.api.rpc.FunctionSpec
io.mpreg.api.rpc.LevelResult method first(java.util.Map<java.lang.String, io.mpreg.api.Value>, int, double) public static io.mpreg.api.rpc.LevelResult
io.mpreg.api.rpc.LevelResult method next(java.util.Map<java.lang.String, io.mpreg.api.Value>, double) public io.mpreg.api.rpc.LevelResult
io.mpreg.api.rpc.MpregFunction method publishTo() public java.lang.String default []
io.mpreg.api.rpc.MpregFunction method topics() public java.lang.String[] default [[]]
io.mpreg.api.rpc.Ref constructor (java.lang.String, java.util.Optional<java.lang.String>) public
io.mpreg.api.rpc.Ref method event() public java.util.Optional<java.lang.String>
io.mpreg.api.rpc.Ref method event(java.lang.String) public static io.mpreg.api.rpc.Ref
io.mpreg.api.rpc.RpcContext method roles() public java.util.Set<java.lang.String>
io.mpreg.api.rpc.RpcRequest constructor (java.util.List<io.mpreg.api.rpc.Command>, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, java.util.Optional<java.time.Duration>, boolean, boolean, boolean, io.mpreg.api.Guarantee, boolean, io.mpreg.api.Priority, java.util.Optional<java.time.Instant>) public
io.mpreg.api.rpc.RpcRequest constructor (java.util.List<io.mpreg.api.rpc.Command>, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, java.util.Optional<java.time.Duration>, boolean, boolean, boolean, io.mpreg.api.Guarantee, boolean, io.mpreg.api.Priority, java.util.Optional<java.time.Instant>, java.util.Optional<io.mpreg.api.jta.TransactionMode>) public
io.mpreg.api.rpc.RpcRequest method deadline() public java.util.Optional<java.time.Instant>
io.mpreg.api.rpc.RpcRequest method deadline(java.time.Instant) public io.mpreg.api.rpc.RpcRequest
io.mpreg.api.rpc.RpcRequest method priority() public io.mpreg.api.Priority
io.mpreg.api.rpc.RpcRequest method priority(io.mpreg.api.Priority) public io.mpreg.api.rpc.RpcRequest
io.mpreg.api.rpc.RpcRequest method transactions() public java.util.Optional<io.mpreg.api.jta.TransactionMode>
io.mpreg.api.rpc.RpcRequest method transactions(io.mpreg.api.jta.TransactionMode) public io.mpreg.api.rpc.RpcRequest
io.mpreg.api.spi.Bridge method connect(java.lang.String, io.mpreg.api.spi.Identity, java.util.function.Consumer<byte[]>) public static java.util.function.Consumer<byte[]>
io.mpreg.api.spi.Identity constructor (java.lang.String, java.util.Set<java.lang.String>) public
io.mpreg.api.spi.Identity extends java.lang.Record
io.mpreg.api.spi.Identity field NONE public static final io.mpreg.api.spi.Identity
io.mpreg.api.spi.Identity is public final record
io.mpreg.api.spi.Identity method equals(java.lang.Object) public boolean
io.mpreg.api.spi.Identity method hashCode() public int
io.mpreg.api.spi.Identity method isNone() public boolean
io.mpreg.api.spi.Identity method roles() public java.util.Set<java.lang.String>
io.mpreg.api.spi.Identity method toString() public java.lang.String
io.mpreg.api.spi.Identity method user() public java.lang.String
io.mpreg.api.spi.MpregNode method as(io.mpreg.api.spi.Identity) public io.mpreg.api.spi.MpregNode
io.mpreg.api.spi.MpregNode method left(java.lang.String) public void
io.mpreg.api.topic.MpregSubscribe method keyHeader() public java.lang.String default []
io.mpreg.api.topic.Publication constructor (java.lang.String, java.lang.Object, io.mpreg.api.Headers, java.util.Optional<io.mpreg.api.Ulid>, io.mpreg.api.Guarantee, io.mpreg.api.Priority, java.util.Optional<java.time.Duration>, int) public
io.mpreg.api.topic.Publication constructor (java.lang.String, java.lang.Object, io.mpreg.api.Headers, java.util.Optional<io.mpreg.api.Ulid>, io.mpreg.api.Guarantee, io.mpreg.api.Priority, java.util.Optional<java.time.Duration>, int, java.util.Optional<io.mpreg.api.jta.TransactionMode>) public
io.mpreg.api.topic.Publication method priority() public io.mpreg.api.Priority
io.mpreg.api.topic.Publication method priority(io.mpreg.api.Priority) public io.mpreg.api.topic.Publication
io.mpreg.api.topic.Publication method requiredAcks() public int
io.mpreg.api.topic.Publication method requiredAcks(int) public io.mpreg.api.topic.Publication
io.mpreg.api.topic.Publication method timeToLive() public java.util.Optional<java.time.Duration>
io.mpreg.api.topic.Publication method timeToLive(java.time.Duration) public io.mpreg.api.topic.Publication
io.mpreg.api.topic.Publication method transactions() public java.util.Optional<io.mpreg.api.jta.TransactionMode>
io.mpreg.api.topic.Publication method transactions(io.mpreg.api.jta.TransactionMode) public io.mpreg.api.topic.Publication
io.mpreg.api.topic.PublishReceipt constructor (io.mpreg.api.Ulid, java.util.Optional<java.lang.String>, int, java.util.List<java.lang.String>, java.util.List<java.lang.String>, boolean) public
io.mpreg.api.topic.PublishReceipt constructor (io.mpreg.api.Ulid, java.util.Optional<java.lang.String>, int, java.util.List<java.lang.String>, java.util.List<java.lang.String>, boolean, boolean) public
io.mpreg.api.topic.PublishReceipt method awaitsCommit() public boolean
io.mpreg.api.topic.PublishReceipt method duplicate() public boolean
io.mpreg.api.topic.PublishReceipt method durables() public java.util.List<java.lang.String>
io.mpreg.api.topic.PublishReceipt method isKept() public boolean
io.mpreg.api.topic.PublishReceipt method keptBy(java.util.List<java.lang.String>, java.util.List<java.lang.String>, boolean) public io.mpreg.api.topic.PublishReceipt
io.mpreg.api.topic.PublishReceipt method queues() public java.util.List<java.lang.String>
io.mpreg.api.transaction.DeferredOperation is public abstract interface
io.mpreg.api.transaction.DeferredOperation method fromBytes(byte[]) public static io.mpreg.api.transaction.DeferredOperation
io.mpreg.api.transaction.DeferredOperation method id() public io.mpreg.api.Ulid
io.mpreg.api.transaction.DeferredOperation method kind() public io.mpreg.api.transaction.DeferredOperation$Kind
io.mpreg.api.transaction.DeferredOperation method target() public java.lang.String
io.mpreg.api.transaction.DeferredOperation method toBytes() public byte[]
io.mpreg.api.transaction.DeferredOperation$Call constructor (io.mpreg.api.Ulid, java.lang.String, io.mpreg.api.Payload) public
io.mpreg.api.transaction.DeferredOperation$Call extends io.mpreg.api.transaction.DeferredOperation
io.mpreg.api.transaction.DeferredOperation$Call extends java.lang.Record
io.mpreg.api.transaction.DeferredOperation$Call is public static final record
io.mpreg.api.transaction.DeferredOperation$Call method equals(java.lang.Object) public boolean
io.mpreg.api.transaction.DeferredOperation$Call method hashCode() public int
io.mpreg.api.transaction.DeferredOperation$Call method id() public io.mpreg.api.Ulid
io.mpreg.api.transaction.DeferredOperation$Call method kind() public io.mpreg.api.transaction.DeferredOperation$Kind
io.mpreg.api.transaction.DeferredOperation$Call method request() public io.mpreg.api.Payload
io.mpreg.api.transaction.DeferredOperation$Call method requestId() public java.lang.String
io.mpreg.api.transaction.DeferredOperation$Call method target() public java.lang.String
io.mpreg.api.transaction.DeferredOperation$Call method toString() public java.lang.String
io.mpreg.api.transaction.DeferredOperation$Invalidate constructor (io.mpreg.api.Ulid, java.lang.String, io.mpreg.api.transaction.DeferredOperation$Scope, java.lang.String, java.util.Optional<java.lang.String>) public
io.mpreg.api.transaction.DeferredOperation$Invalidate extends io.mpreg.api.transaction.DeferredOperation
io.mpreg.api.transaction.DeferredOperation$Invalidate extends java.lang.Record
io.mpreg.api.transaction.DeferredOperation$Invalidate is public static final record
io.mpreg.api.transaction.DeferredOperation$Invalidate method correlationId() public java.util.Optional<java.lang.String>
io.mpreg.api.transaction.DeferredOperation$Invalidate method equals(java.lang.Object) public boolean
io.mpreg.api.transaction.DeferredOperation$Invalidate method hashCode() public int
io.mpreg.api.transaction.DeferredOperation$Invalidate method id() public io.mpreg.api.Ulid
io.mpreg.api.transaction.DeferredOperation$Invalidate method kind() public io.mpreg.api.transaction.DeferredOperation$Kind
io.mpreg.api.transaction.DeferredOperation$Invalidate method region() public java.lang.String
io.mpreg.api.transaction.DeferredOperation$Invalidate method scope() public io.mpreg.api.transaction.DeferredOperation$Scope
io.mpreg.api.transaction.DeferredOperation$Invalidate method selector() public java.lang.String
io.mpreg.api.transaction.DeferredOperation$Invalidate method target() public java.lang.String
io.mpreg.api.transaction.DeferredOperation$Invalidate method toString() public java.lang.String
io.mpreg.api.transaction.DeferredOperation$Kind extends java.lang.Enum<io.mpreg.api.transaction.DeferredOperation$Kind>
io.mpreg.api.transaction.DeferredOperation$Kind field CALL public static final io.mpreg.api.transaction.DeferredOperation$Kind
io.mpreg.api.transaction.DeferredOperation$Kind field INVALIDATE public static final io.mpreg.api.transaction.DeferredOperation$Kind
io.mpreg.api.transaction.DeferredOperation$Kind field PUBLISH public static final io.mpreg.api.transaction.DeferredOperation$Kind
io.mpreg.api.transaction.DeferredOperation$Kind field SEND public static final io.mpreg.api.transaction.DeferredOperation$Kind
io.mpreg.api.transaction.DeferredOperation$Kind field SEND_VIA public static final io.mpreg.api.transaction.DeferredOperation$Kind
io.mpreg.api.transaction.DeferredOperation$Kind is enum
io.mpreg.api.transaction.DeferredOperation$Kind method valueOf(java.lang.String) public static io.mpreg.api.transaction.DeferredOperation$Kind
io.mpreg.api.transaction.DeferredOperation$Kind method values() public static io.mpreg.api.transaction.DeferredOperation$Kind[]
io.mpreg.api.transaction.DeferredOperation$Publish constructor (io.mpreg.api.Ulid, io.mpreg.api.topic.Publication) public
io.mpreg.api.transaction.DeferredOperation$Publish extends io.mpreg.api.transaction.DeferredOperation
io.mpreg.api.transaction.DeferredOperation$Publish extends java.lang.Record
io.mpreg.api.transaction.DeferredOperation$Publish is public static final record
io.mpreg.api.transaction.DeferredOperation$Publish method equals(java.lang.Object) public boolean
io.mpreg.api.transaction.DeferredOperation$Publish method hashCode() public int
io.mpreg.api.transaction.DeferredOperation$Publish method id() public io.mpreg.api.Ulid
io.mpreg.api.transaction.DeferredOperation$Publish method kind() public io.mpreg.api.transaction.DeferredOperation$Kind
io.mpreg.api.transaction.DeferredOperation$Publish method publication() public io.mpreg.api.topic.Publication
io.mpreg.api.transaction.DeferredOperation$Publish method receipt() public io.mpreg.api.topic.PublishReceipt
io.mpreg.api.transaction.DeferredOperation$Publish method target() public java.lang.String
io.mpreg.api.transaction.DeferredOperation$Publish method toString() public java.lang.String
io.mpreg.api.transaction.DeferredOperation$Scope extends java.lang.Enum<io.mpreg.api.transaction.DeferredOperation$Scope>
io.mpreg.api.transaction.DeferredOperation$Scope field CLEAR public static final io.mpreg.api.transaction.DeferredOperation$Scope
io.mpreg.api.transaction.DeferredOperation$Scope field DEPENDENCY public static final io.mpreg.api.transaction.DeferredOperation$Scope
io.mpreg.api.transaction.DeferredOperation$Scope field KEY public static final io.mpreg.api.transaction.DeferredOperation$Scope
io.mpreg.api.transaction.DeferredOperation$Scope field PATTERN public static final io.mpreg.api.transaction.DeferredOperation$Scope
io.mpreg.api.transaction.DeferredOperation$Scope field REMOVE public static final io.mpreg.api.transaction.DeferredOperation$Scope
io.mpreg.api.transaction.DeferredOperation$Scope field TAG public static final io.mpreg.api.transaction.DeferredOperation$Scope
io.mpreg.api.transaction.DeferredOperation$Scope is enum
io.mpreg.api.transaction.DeferredOperation$Scope method valueOf(java.lang.String) public static io.mpreg.api.transaction.DeferredOperation$Scope
io.mpreg.api.transaction.DeferredOperation$Scope method values() public static io.mpreg.api.transaction.DeferredOperation$Scope[]
io.mpreg.api.transaction.DeferredOperation$Send constructor (io.mpreg.api.Ulid, java.lang.String, io.mpreg.api.queue.QueueMessage) public
io.mpreg.api.transaction.DeferredOperation$Send extends io.mpreg.api.transaction.DeferredOperation
io.mpreg.api.transaction.DeferredOperation$Send extends java.lang.Record
io.mpreg.api.transaction.DeferredOperation$Send is public static final record
io.mpreg.api.transaction.DeferredOperation$Send method equals(java.lang.Object) public boolean
io.mpreg.api.transaction.DeferredOperation$Send method hashCode() public int
io.mpreg.api.transaction.DeferredOperation$Send method id() public io.mpreg.api.Ulid
io.mpreg.api.transaction.DeferredOperation$Send method kind() public io.mpreg.api.transaction.DeferredOperation$Kind
io.mpreg.api.transaction.DeferredOperation$Send method message() public io.mpreg.api.queue.QueueMessage
io.mpreg.api.transaction.DeferredOperation$Send method queue() public java.lang.String
io.mpreg.api.transaction.DeferredOperation$Send method receipt() public io.mpreg.api.queue.SendReceipt
io.mpreg.api.transaction.DeferredOperation$Send method target() public java.lang.String
io.mpreg.api.transaction.DeferredOperation$Send method toString() public java.lang.String
io.mpreg.api.transaction.DeferredOperation$SendVia constructor (io.mpreg.api.Ulid, java.lang.String, io.mpreg.api.queue.QueueMessage, io.mpreg.api.queue.SendStrategy) public
io.mpreg.api.transaction.DeferredOperation$SendVia extends io.mpreg.api.transaction.DeferredOperation
io.mpreg.api.transaction.DeferredOperation$SendVia extends java.lang.Record
io.mpreg.api.transaction.DeferredOperation$SendVia is public static final record
io.mpreg.api.transaction.DeferredOperation$SendVia method equals(java.lang.Object) public boolean
io.mpreg.api.transaction.DeferredOperation$SendVia method hashCode() public int
io.mpreg.api.transaction.DeferredOperation$SendVia method id() public io.mpreg.api.Ulid
io.mpreg.api.transaction.DeferredOperation$SendVia method kind() public io.mpreg.api.transaction.DeferredOperation$Kind
io.mpreg.api.transaction.DeferredOperation$SendVia method message() public io.mpreg.api.queue.QueueMessage
io.mpreg.api.transaction.DeferredOperation$SendVia method receipt() public io.mpreg.api.queue.RoutedReceipt
io.mpreg.api.transaction.DeferredOperation$SendVia method strategy() public io.mpreg.api.queue.SendStrategy
io.mpreg.api.transaction.DeferredOperation$SendVia method target() public java.lang.String
io.mpreg.api.transaction.DeferredOperation$SendVia method toString() public java.lang.String
io.mpreg.api.transaction.DeferredOperation$SendVia method topic() public java.lang.String
io.mpreg.api.transaction.DeferredOperations constructor (io.mpreg.api.codec.ValueCodec, java.time.Clock) public
io.mpreg.api.transaction.DeferredOperations extends java.lang.Object
io.mpreg.api.transaction.DeferredOperations is public final class
io.mpreg.api.transaction.DeferredOperations method call(io.mpreg.api.rpc.RpcRequest) public io.mpreg.api.transaction.DeferredOperation$Call
io.mpreg.api.transaction.DeferredOperations method invalidate(java.lang.String, io.mpreg.api.transaction.DeferredOperation$Scope, java.lang.String) public io.mpreg.api.transaction.DeferredOperation$Invalidate
io.mpreg.api.transaction.DeferredOperations method nextId() public io.mpreg.api.Ulid
io.mpreg.api.transaction.DeferredOperations method publish(io.mpreg.api.topic.Publication) public io.mpreg.api.transaction.DeferredOperation$Publish
io.mpreg.api.transaction.DeferredOperations method send(java.lang.String, io.mpreg.api.queue.QueueMessage) public io.mpreg.api.transaction.DeferredOperation$Send
io.mpreg.api.transaction.DeferredOperations method sendVia(java.lang.String, io.mpreg.api.queue.QueueMessage, io.mpreg.api.queue.SendStrategy) public io.mpreg.api.transaction.DeferredOperation$SendVia
io.mpreg.api.transaction.TransactionClient is extensible
io.mpreg.api.transaction.TransactionClient is public abstract interface
io.mpreg.api.transaction.TransactionClient method check(io.mpreg.api.transaction.DeferredOperation) public void
io.mpreg.api.transaction.TransactionClient method commit(io.mpreg.api.Ulid) public boolean
io.mpreg.api.transaction.TransactionClient method deliver(java.util.List<? extends io.mpreg.api.transaction.DeferredOperation>) public java.util.Map<io.mpreg.api.Ulid, io.mpreg.api.MpregException>
io.mpreg.api.transaction.TransactionClient method operations(io.mpreg.api.Ulid) public java.util.List<io.mpreg.api.transaction.DeferredOperation>
io.mpreg.api.transaction.TransactionClient method prepare(io.mpreg.api.Ulid, java.util.List<? extends io.mpreg.api.transaction.DeferredOperation>) public void
io.mpreg.api.transaction.TransactionClient method rollback(io.mpreg.api.Ulid) public boolean
io.mpreg.api.transaction.TransactionClient method undecided(int) public java.util.List<io.mpreg.api.transaction.UndecidedTransaction>
io.mpreg.api.transaction.TransactionClient requires check(io.mpreg.api.transaction.DeferredOperation)
io.mpreg.api.transaction.TransactionClient requires commit(io.mpreg.api.Ulid)
io.mpreg.api.transaction.TransactionClient requires deliver(java.util.List)
io.mpreg.api.transaction.TransactionClient requires operations(io.mpreg.api.Ulid)
io.mpreg.api.transaction.TransactionClient requires prepare(io.mpreg.api.Ulid, java.util.List)
io.mpreg.api.transaction.TransactionClient requires rollback(io.mpreg.api.Ulid)
io.mpreg.api.transaction.TransactionClient requires undecided(int)
io.mpreg.api.transaction.UndecidedTransaction constructor (io.mpreg.api.Ulid, java.lang.String, java.lang.String, java.time.Instant, java.lang.String, int, java.util.List<java.lang.String>) public
io.mpreg.api.transaction.UndecidedTransaction extends java.lang.Record
io.mpreg.api.transaction.UndecidedTransaction is public final record
io.mpreg.api.transaction.UndecidedTransaction method application() public java.lang.String
io.mpreg.api.transaction.UndecidedTransaction method equals(java.lang.Object) public boolean
io.mpreg.api.transaction.UndecidedTransaction method hashCode() public int
io.mpreg.api.transaction.UndecidedTransaction method id() public io.mpreg.api.Ulid
io.mpreg.api.transaction.UndecidedTransaction method operations() public int
io.mpreg.api.transaction.UndecidedTransaction method preparedAt() public java.time.Instant
io.mpreg.api.transaction.UndecidedTransaction method principal() public java.lang.String
io.mpreg.api.transaction.UndecidedTransaction method reason() public java.lang.String
io.mpreg.api.transaction.UndecidedTransaction method targets() public java.util.List<java.lang.String>
io.mpreg.api.transaction.UndecidedTransaction method toString() public java.lang.String
io.mpreg.client.MpregClients method bridge(java.lang.String, io.mpreg.api.spi.Identity, io.mpreg.api.codec.ApplicationCodec, io.mpreg.client.ClientThreads) public static io.mpreg.client.RemoteMpregClient
io.mpreg.client.RemoteMpregClient method openRequests() public int
io.mpreg.api.Correlation method capture() public static java.lang.Object
io.mpreg.api.Headers field CHAIN public static final java.lang.String = mpreg.chain
io.mpreg.api.MpregClient method federation() public io.mpreg.api.federation.FederationClient
io.mpreg.api.MpregClient method replicas() public io.mpreg.api.replica.ReplicaClient
io.mpreg.api.cache.RegionSpec constructor (io.mpreg.api.cache.RegionSpec$Mode, io.mpreg.api.cache.RegionSpec$Policy, java.util.OptionalLong, java.util.OptionalLong, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>, io.mpreg.api.cache.RegionSpec$Conflict, java.util.Optional<java.time.Duration>, java.util.Set<io.mpreg.api.cache.RegionSpec$Choice>) public
io.mpreg.api.cache.RegionSpec method chosen() public java.util.Set<io.mpreg.api.cache.RegionSpec$Choice>
io.mpreg.api.cache.RegionSpec$Choice extends java.lang.Enum<io.mpreg.api.cache.RegionSpec$Choice>
io.mpreg.api.cache.RegionSpec$Choice field CONFLICT public static final io.mpreg.api.cache.RegionSpec$Choice
io.mpreg.api.cache.RegionSpec$Choice field MODE public static final io.mpreg.api.cache.RegionSpec$Choice
io.mpreg.api.cache.RegionSpec$Choice field POLICY public static final io.mpreg.api.cache.RegionSpec$Choice
io.mpreg.api.cache.RegionSpec$Choice is enum
io.mpreg.api.cache.RegionSpec$Choice method valueOf(java.lang.String) public static io.mpreg.api.cache.RegionSpec$Choice
io.mpreg.api.cache.RegionSpec$Choice method values() public static io.mpreg.api.cache.RegionSpec$Choice[]
io.mpreg.api.federation.FederationClient is extensible
io.mpreg.api.federation.FederationClient is public abstract interface
io.mpreg.api.federation.FederationClient method openBreaker(java.lang.String) public void
io.mpreg.api.federation.FederationClient method plan() public io.mpreg.api.federation.FederationPlan
io.mpreg.api.federation.FederationClient method put(io.mpreg.api.federation.FederationRule) public boolean
io.mpreg.api.federation.FederationClient method remove(java.lang.String) public boolean
io.mpreg.api.federation.FederationClient method resetBreaker(java.lang.String) public void
io.mpreg.api.federation.FederationClient method rules() public java.util.List<io.mpreg.api.federation.FederationRule>
io.mpreg.api.federation.FederationClient method status() public io.mpreg.api.federation.FederationStatus
io.mpreg.api.federation.FederationClient requires openBreaker(java.lang.String)
io.mpreg.api.federation.FederationClient requires plan()
io.mpreg.api.federation.FederationClient requires put(io.mpreg.api.federation.FederationRule)
io.mpreg.api.federation.FederationClient requires remove(java.lang.String)
io.mpreg.api.federation.FederationClient requires resetBreaker(java.lang.String)
io.mpreg.api.federation.FederationClient requires rules()
io.mpreg.api.federation.FederationClient requires status()
io.mpreg.api.federation.FederationKind extends java.lang.Enum<io.mpreg.api.federation.FederationKind>
io.mpreg.api.federation.FederationKind field CACHE public static final io.mpreg.api.federation.FederationKind
io.mpreg.api.federation.FederationKind field PUBSUB public static final io.mpreg.api.federation.FederationKind
io.mpreg.api.federation.FederationKind field QUEUE public static final io.mpreg.api.federation.FederationKind
io.mpreg.api.federation.FederationKind field RPC public static final io.mpreg.api.federation.FederationKind
io.mpreg.api.federation.FederationKind is enum
io.mpreg.api.federation.FederationKind method valueOf(java.lang.String) public static io.mpreg.api.federation.FederationKind
io.mpreg.api.federation.FederationKind method values() public static io.mpreg.api.federation.FederationKind[]
io.mpreg.api.federation.FederationMode extends java.lang.Enum<io.mpreg.api.federation.FederationMode>
io.mpreg.api.federation.FederationMode field EXPLICIT_BRIDGING public static final io.mpreg.api.federation.FederationMode
io.mpreg.api.federation.FederationMode field PERMISSIVE public static final io.mpreg.api.federation.FederationMode
io.mpreg.api.federation.FederationMode field STRICT_ISOLATION public static final io.mpreg.api.federation.FederationMode
io.mpreg.api.federation.FederationMode is enum
io.mpreg.api.federation.FederationMode method valueOf(java.lang.String) public static io.mpreg.api.federation.FederationMode
io.mpreg.api.federation.FederationMode method values() public static io.mpreg.api.federation.FederationMode[]
io.mpreg.api.federation.FederationPlan constructor (java.lang.String, java.util.List<java.lang.String>, java.util.List<io.mpreg.api.federation.FederationPlan$Edge>, java.util.List<io.mpreg.api.federation.FederationPlan$Route>, java.util.List<java.lang.String>, java.lang.String, java.lang.String) public
io.mpreg.api.federation.FederationPlan extends java.lang.Record
io.mpreg.api.federation.FederationPlan is public final record
io.mpreg.api.federation.FederationPlan method cluster() public java.lang.String
io.mpreg.api.federation.FederationPlan method clusters() public java.util.List<java.lang.String>
io.mpreg.api.federation.FederationPlan method dot() public java.lang.String
io.mpreg.api.federation.FederationPlan method edges() public java.util.List<io.mpreg.api.federation.FederationPlan$Edge>
io.mpreg.api.federation.FederationPlan method equals(java.lang.Object) public boolean
io.mpreg.api.federation.FederationPlan method hashCode() public int
io.mpreg.api.federation.FederationPlan method routes() public java.util.List<io.mpreg.api.federation.FederationPlan$Route>
io.mpreg.api.federation.FederationPlan method text() public java.lang.String
io.mpreg.api.federation.FederationPlan method toString() public java.lang.String
io.mpreg.api.federation.FederationPlan method warnings() public java.util.List<java.lang.String>
io.mpreg.api.federation.FederationPlan$Edge constructor (java.lang.String, java.lang.String, double, double, double, double, boolean) public
io.mpreg.api.federation.FederationPlan$Edge extends java.lang.Record
io.mpreg.api.federation.FederationPlan$Edge is public static final record
io.mpreg.api.federation.FederationPlan$Edge method avoided() public boolean
io.mpreg.api.federation.FederationPlan$Edge method equals(java.lang.Object) public boolean
io.mpreg.api.federation.FederationPlan$Edge method from() public java.lang.String
io.mpreg.api.federation.FederationPlan$Edge method hashCode() public int
io.mpreg.api.federation.FederationPlan$Edge method latencyMs() public double
io.mpreg.api.federation.FederationPlan$Edge method reliability() public double
io.mpreg.api.federation.FederationPlan$Edge method to() public java.lang.String
io.mpreg.api.federation.FederationPlan$Edge method toString() public java.lang.String
io.mpreg.api.federation.FederationPlan$Edge method utilisation() public double
io.mpreg.api.federation.FederationPlan$Edge method weight() public double
io.mpreg.api.federation.FederationPlan$Route constructor (java.lang.String, io.mpreg.api.federation.HopStrategy, java.util.List<java.lang.String>) public
io.mpreg.api.federation.FederationPlan$Route extends java.lang.Record
io.mpreg.api.federation.FederationPlan$Route is public static final record
io.mpreg.api.federation.FederationPlan$Route method equals(java.lang.Object) public boolean
io.mpreg.api.federation.FederationPlan$Route method hashCode() public int
io.mpreg.api.federation.FederationPlan$Route method path() public java.util.List<java.lang.String>
io.mpreg.api.federation.FederationPlan$Route method strategy() public io.mpreg.api.federation.HopStrategy
io.mpreg.api.federation.FederationPlan$Route method target() public java.lang.String
io.mpreg.api.federation.FederationPlan$Route method toString() public java.lang.String
io.mpreg.api.federation.FederationRule constructor (java.lang.String, java.lang.String, java.util.Set<java.lang.String>, java.util.Set<io.mpreg.api.federation.FederationKind>, int, boolean, io.mpreg.api.federation.HopStrategy, java.lang.String, java.lang.String) public
io.mpreg.api.federation.FederationRule extends java.lang.Record
io.mpreg.api.federation.FederationRule is public final record
io.mpreg.api.federation.FederationRule method addPrefix() public java.lang.String
io.mpreg.api.federation.FederationRule method appliesTo(io.mpreg.api.federation.FederationKind) public boolean
io.mpreg.api.federation.FederationRule method enabled() public boolean
io.mpreg.api.federation.FederationRule method enabled(boolean) public io.mpreg.api.federation.FederationRule
io.mpreg.api.federation.FederationRule method equals(java.lang.Object) public boolean
io.mpreg.api.federation.FederationRule method hashCode() public int
io.mpreg.api.federation.FederationRule method id() public java.lang.String
io.mpreg.api.federation.FederationRule method kinds() public java.util.Set<io.mpreg.api.federation.FederationKind>
io.mpreg.api.federation.FederationRule method kinds(io.mpreg.api.federation.FederationKind, io.mpreg.api.federation.FederationKind[]) varargs public io.mpreg.api.federation.FederationRule
io.mpreg.api.federation.FederationRule method map(java.lang.String) public java.lang.String
io.mpreg.api.federation.FederationRule method mapPrefix(java.lang.String, java.lang.String) public io.mpreg.api.federation.FederationRule
io.mpreg.api.federation.FederationRule method of(java.lang.String, java.lang.String) public static io.mpreg.api.federation.FederationRule
io.mpreg.api.federation.FederationRule method pattern() public java.lang.String
io.mpreg.api.federation.FederationRule method priority() public int
io.mpreg.api.federation.FederationRule method priority(int) public io.mpreg.api.federation.FederationRule
io.mpreg.api.federation.FederationRule method strategy() public io.mpreg.api.federation.HopStrategy
io.mpreg.api.federation.FederationRule method strategy(io.mpreg.api.federation.HopStrategy) public io.mpreg.api.federation.FederationRule
io.mpreg.api.federation.FederationRule method stripPrefix() public java.lang.String
io.mpreg.api.federation.FederationRule method targets() public java.util.Set<java.lang.String>
io.mpreg.api.federation.FederationRule method to(java.lang.String[]) varargs public io.mpreg.api.federation.FederationRule
io.mpreg.api.federation.FederationRule method toString() public java.lang.String
io.mpreg.api.federation.FederationStatus constructor (java.lang.String, boolean, io.mpreg.api.federation.FederationMode, java.lang.String, java.util.List<io.mpreg.api.federation.LinkStatus>, java.util.List<java.lang.String>, java.util.Map<java.lang.String, java.lang.Long>) public
io.mpreg.api.federation.FederationStatus extends java.lang.Record
io.mpreg.api.federation.FederationStatus is public final record
io.mpreg.api.federation.FederationStatus method cluster() public java.lang.String
io.mpreg.api.federation.FederationStatus method disabled(java.lang.String) public static io.mpreg.api.federation.FederationStatus
io.mpreg.api.federation.FederationStatus method enabled() public boolean
io.mpreg.api.federation.FederationStatus method equals(java.lang.Object) public boolean
io.mpreg.api.federation.FederationStatus method gateway() public java.lang.String
io.mpreg.api.federation.FederationStatus method hashCode() public int
io.mpreg.api.federation.FederationStatus method link(java.lang.String) public java.util.Optional<io.mpreg.api.federation.LinkStatus>
io.mpreg.api.federation.FederationStatus method links() public java.util.List<io.mpreg.api.federation.LinkStatus>
io.mpreg.api.federation.FederationStatus method mode() public io.mpreg.api.federation.FederationMode
io.mpreg.api.federation.FederationStatus method queued() public java.util.Map<java.lang.String, java.lang.Long>
io.mpreg.api.federation.FederationStatus method reachable() public java.util.List<java.lang.String>
io.mpreg.api.federation.FederationStatus method toString() public java.lang.String
io.mpreg.api.federation.HopStrategy extends java.lang.Enum<io.mpreg.api.federation.HopStrategy>
io.mpreg.api.federation.HopStrategy field LOAD_BALANCED public static final io.mpreg.api.federation.HopStrategy
io.mpreg.api.federation.HopStrategy field LOWEST_LATENCY public static final io.mpreg.api.federation.HopStrategy
io.mpreg.api.federation.HopStrategy field REDUNDANT_PATHS public static final io.mpreg.api.federation.HopStrategy
io.mpreg.api.federation.HopStrategy field SHORTEST_PATH public static final io.mpreg.api.federation.HopStrategy
io.mpreg.api.federation.HopStrategy is enum
io.mpreg.api.federation.HopStrategy method valueOf(java.lang.String) public static io.mpreg.api.federation.HopStrategy
io.mpreg.api.federation.HopStrategy method values() public static io.mpreg.api.federation.HopStrategy[]
io.mpreg.api.federation.LinkStatus constructor (java.lang.String, io.mpreg.api.federation.LinkStatus$State, java.lang.String, java.lang.String, java.lang.String, long, long, long, long, long, long, java.util.Map<java.lang.String, java.lang.Long>, double, double) public
io.mpreg.api.federation.LinkStatus extends java.lang.Record
io.mpreg.api.federation.LinkStatus is public final record
io.mpreg.api.federation.LinkStatus method breaker() public java.lang.String
io.mpreg.api.federation.LinkStatus method bytesReceived() public long
io.mpreg.api.federation.LinkStatus method bytesSent() public long
io.mpreg.api.federation.LinkStatus method cluster() public java.lang.String
io.mpreg.api.federation.LinkStatus method connects() public long
io.mpreg.api.federation.LinkStatus method dropped() public java.util.Map<java.lang.String, java.lang.Long>
io.mpreg.api.federation.LinkStatus method equals(java.lang.Object) public boolean
io.mpreg.api.federation.LinkStatus method forwarded() public long
io.mpreg.api.federation.LinkStatus method framesSent() public long
io.mpreg.api.federation.LinkStatus method hashCode() public int
io.mpreg.api.federation.LinkStatus method lastError() public java.lang.String
io.mpreg.api.federation.LinkStatus method node() public java.lang.String
io.mpreg.api.federation.LinkStatus method p50Ms() public double
io.mpreg.api.federation.LinkStatus method p99Ms() public double
io.mpreg.api.federation.LinkStatus method received() public long
io.mpreg.api.federation.LinkStatus method state() public io.mpreg.api.federation.LinkStatus$State
io.mpreg.api.federation.LinkStatus method toString() public java.lang.String
io.mpreg.api.federation.LinkStatus$State extends java.lang.Enum<io.mpreg.api.federation.LinkStatus$State>
io.mpreg.api.federation.LinkStatus$State field DAMPED public static final io.mpreg.api.federation.LinkStatus$State
io.mpreg.api.federation.LinkStatus$State field DOWN public static final io.mpreg.api.federation.LinkStatus$State
io.mpreg.api.federation.LinkStatus$State field UP public static final io.mpreg.api.federation.LinkStatus$State
io.mpreg.api.federation.LinkStatus$State is enum
io.mpreg.api.federation.LinkStatus$State method valueOf(java.lang.String) public static io.mpreg.api.federation.LinkStatus$State
io.mpreg.api.federation.LinkStatus$State method values() public static io.mpreg.api.federation.LinkStatus$State[]
io.mpreg.api.monitor.ActiveOperation constructor (java.lang.String, java.lang.String, io.mpreg.api.MpregSystem, java.lang.String, java.lang.String, java.time.Instant, java.lang.String) public
io.mpreg.api.monitor.ActiveOperation extends java.lang.Record
io.mpreg.api.monitor.ActiveOperation is public final record
io.mpreg.api.monitor.ActiveOperation method correlationId() public java.lang.String
io.mpreg.api.monitor.ActiveOperation method equals(java.lang.Object) public boolean
io.mpreg.api.monitor.ActiveOperation method hashCode() public int
io.mpreg.api.monitor.ActiveOperation method name() public java.lang.String
io.mpreg.api.monitor.ActiveOperation method node() public java.lang.String
io.mpreg.api.monitor.ActiveOperation method startedAt() public java.time.Instant
io.mpreg.api.monitor.ActiveOperation method system() public io.mpreg.api.MpregSystem
io.mpreg.api.monitor.ActiveOperation method toString() public java.lang.String
io.mpreg.api.monitor.ActiveOperation method trackingId() public java.lang.String
io.mpreg.api.monitor.ActiveOperation method type() public java.lang.String
io.mpreg.api.monitor.Alert constructor (java.lang.String, java.lang.String, io.mpreg.api.monitor.Alert$Severity, java.lang.String, java.lang.String, java.lang.String, double, double, java.time.Instant, java.lang.String) public
io.mpreg.api.monitor.Alert extends java.lang.Record
io.mpreg.api.monitor.Alert is public final record
io.mpreg.api.monitor.Alert method equals(java.lang.Object) public boolean
io.mpreg.api.monitor.Alert method hashCode() public int
io.mpreg.api.monitor.Alert method id() public java.lang.String
io.mpreg.api.monitor.Alert method message() public java.lang.String
io.mpreg.api.monitor.Alert method node() public java.lang.String
io.mpreg.api.monitor.Alert method severity() public io.mpreg.api.monitor.Alert$Severity
io.mpreg.api.monitor.Alert method since() public java.time.Instant
io.mpreg.api.monitor.Alert method subject() public java.lang.String
io.mpreg.api.monitor.Alert method subjectKind() public java.lang.String
io.mpreg.api.monitor.Alert method threshold() public double
io.mpreg.api.monitor.Alert method toString() public java.lang.String
io.mpreg.api.monitor.Alert method type() public java.lang.String
io.mpreg.api.monitor.Alert method value() public double
io.mpreg.api.monitor.Alert$Severity extends java.lang.Enum<io.mpreg.api.monitor.Alert$Severity>
io.mpreg.api.monitor.Alert$Severity field CRITICAL public static final io.mpreg.api.monitor.Alert$Severity
io.mpreg.api.monitor.Alert$Severity field WARNING public static final io.mpreg.api.monitor.Alert$Severity
io.mpreg.api.monitor.Alert$Severity is enum
io.mpreg.api.monitor.Alert$Severity method label() public java.lang.String
io.mpreg.api.monitor.Alert$Severity method valueOf(java.lang.String) public static io.mpreg.api.monitor.Alert$Severity
io.mpreg.api.monitor.Alert$Severity method values() public static io.mpreg.api.monitor.Alert$Severity[]
io.mpreg.api.monitor.ClusterAnswer constructor (java.util.List<T>, java.util.List<java.lang.String>) public
io.mpreg.api.monitor.ClusterAnswer extends java.lang.Record
io.mpreg.api.monitor.ClusterAnswer is public final record<T>
io.mpreg.api.monitor.ClusterAnswer method equals(java.lang.Object) public boolean
io.mpreg.api.monitor.ClusterAnswer method hashCode() public int
io.mpreg.api.monitor.ClusterAnswer method items() public java.util.List<T>
io.mpreg.api.monitor.ClusterAnswer method toString() public java.lang.String
io.mpreg.api.monitor.ClusterAnswer method unanswered() public java.util.List<java.lang.String>
io.mpreg.api.monitor.EventPage constructor (java.util.List<io.mpreg.api.monitor.MonitorEvent>, java.util.Optional<java.lang.String>, java.util.List<java.lang.String>) public
io.mpreg.api.monitor.EventPage extends java.lang.Record
io.mpreg.api.monitor.EventPage is public final record
io.mpreg.api.monitor.EventPage method cursor() public java.util.Optional<java.lang.String>
io.mpreg.api.monitor.EventPage method equals(java.lang.Object) public boolean
io.mpreg.api.monitor.EventPage method events() public java.util.List<io.mpreg.api.monitor.MonitorEvent>
io.mpreg.api.monitor.EventPage method hashCode() public int
io.mpreg.api.monitor.EventPage method toString() public java.lang.String
io.mpreg.api.monitor.EventPage method unanswered() public java.util.List<java.lang.String>
io.mpreg.api.monitor.EventQuery constructor (java.util.Optional<io.mpreg.api.MpregSystem>, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.Boolean>, java.util.Optional<java.lang.String>, java.util.Optional<java.time.Instant>, java.util.Optional<java.time.Instant>, int, java.util.Optional<java.lang.String>) public
io.mpreg.api.monitor.EventQuery extends java.lang.Record
io.mpreg.api.monitor.EventQuery field DEFAULT_LIMIT public static final int = 100
io.mpreg.api.monitor.EventQuery field MAX_LIMIT public static final int = 10000
io.mpreg.api.monitor.EventQuery is public final record
io.mpreg.api.monitor.EventQuery method all() public static io.mpreg.api.monitor.EventQuery
io.mpreg.api.monitor.EventQuery method cursor() public java.util.Optional<java.lang.String>
io.mpreg.api.monitor.EventQuery method cursor(java.lang.String) public io.mpreg.api.monitor.EventQuery
io.mpreg.api.monitor.EventQuery method equals(java.lang.Object) public boolean
io.mpreg.api.monitor.EventQuery method hashCode() public int
io.mpreg.api.monitor.EventQuery method limit() public int
io.mpreg.api.monitor.EventQuery method limit(int) public io.mpreg.api.monitor.EventQuery
io.mpreg.api.monitor.EventQuery method node() public java.util.Optional<java.lang.String>
io.mpreg.api.monitor.EventQuery method node(java.lang.String) public io.mpreg.api.monitor.EventQuery
io.mpreg.api.monitor.EventQuery method since() public java.util.Optional<java.time.Instant>
io.mpreg.api.monitor.EventQuery method since(java.time.Instant) public io.mpreg.api.monitor.EventQuery
io.mpreg.api.monitor.EventQuery method success() public java.util.Optional<java.lang.Boolean>
io.mpreg.api.monitor.EventQuery method success(boolean) public io.mpreg.api.monitor.EventQuery
io.mpreg.api.monitor.EventQuery method system() public java.util.Optional<io.mpreg.api.MpregSystem>
io.mpreg.api.monitor.EventQuery method system(io.mpreg.api.MpregSystem) public io.mpreg.api.monitor.EventQuery
io.mpreg.api.monitor.EventQuery method toString() public java.lang.String
io.mpreg.api.monitor.EventQuery method topic() public java.util.Optional<java.lang.String>
io.mpreg.api.monitor.EventQuery method topic(java.lang.String) public io.mpreg.api.monitor.EventQuery
io.mpreg.api.monitor.EventQuery method type() public java.util.Optional<java.lang.String>
io.mpreg.api.monitor.EventQuery method type(java.lang.String) public io.mpreg.api.monitor.EventQuery
io.mpreg.api.monitor.EventQuery method until() public java.util.Optional<java.time.Instant>
io.mpreg.api.monitor.EventQuery method until(java.time.Instant) public io.mpreg.api.monitor.EventQuery
io.mpreg.api.monitor.HealthReport constructor (io.mpreg.api.monitor.HealthStatus, double, java.util.Map<io.mpreg.api.MpregSystem, io.mpreg.api.monitor.HealthReport$SystemHealth>, java.util.Map<io.mpreg.api.monitor.HealthStatus, java.lang.Integer>, java.util.List<java.lang.String>, java.util.List<java.lang.String>) public
io.mpreg.api.monitor.HealthReport method reasons() public java.util.List<java.lang.String>
io.mpreg.api.monitor.MemberFigures constructor (java.lang.String, io.mpreg.api.monitor.HealthReport, java.util.Map<java.lang.String, java.lang.Object>) public
io.mpreg.api.monitor.MemberFigures extends java.lang.Record
io.mpreg.api.monitor.MemberFigures is public final record
io.mpreg.api.monitor.MemberFigures method equals(java.lang.Object) public boolean
io.mpreg.api.monitor.MemberFigures method hashCode() public int
io.mpreg.api.monitor.MemberFigures method health() public io.mpreg.api.monitor.HealthReport
io.mpreg.api.monitor.MemberFigures method metrics() public java.util.Map<java.lang.String, java.lang.Object>
io.mpreg.api.monitor.MemberFigures method node() public java.lang.String
io.mpreg.api.monitor.MemberFigures method toString() public java.lang.String
io.mpreg.api.monitor.MonitorClient method active(java.util.Optional<io.mpreg.api.MpregSystem>, int) public io.mpreg.api.monitor.ClusterAnswer<io.mpreg.api.monitor.ActiveOperation>
io.mpreg.api.monitor.MonitorClient method alerts() public io.mpreg.api.monitor.ClusterAnswer<io.mpreg.api.monitor.Alert>
io.mpreg.api.monitor.MonitorClient method members() public io.mpreg.api.monitor.ClusterAnswer<io.mpreg.api.monitor.MemberFigures>
io.mpreg.api.monitor.MonitorClient method pairs() public io.mpreg.api.monitor.ClusterAnswer<io.mpreg.api.monitor.SystemPair>
io.mpreg.api.monitor.MonitorClient method requests(java.util.Optional<java.lang.String>, int) public java.util.List<io.mpreg.api.monitor.RecentRequest>
io.mpreg.api.monitor.MonitorClient method search(io.mpreg.api.monitor.EventQuery) public io.mpreg.api.monitor.EventPage
io.mpreg.api.monitor.MonitorClient method timeline(io.mpreg.api.monitor.TimelineKey, java.lang.String) public io.mpreg.api.monitor.ClusterAnswer<io.mpreg.api.monitor.MonitorEvent>
io.mpreg.api.monitor.RecentRequest constructor (java.lang.String, java.time.Instant, double, java.lang.String) public
io.mpreg.api.monitor.RecentRequest extends java.lang.Record
io.mpreg.api.monitor.RecentRequest field OK public static final java.lang.String = ok
io.mpreg.api.monitor.RecentRequest is public final record
io.mpreg.api.monitor.RecentRequest method durationMs() public double
io.mpreg.api.monitor.RecentRequest method equals(java.lang.Object) public boolean
io.mpreg.api.monitor.RecentRequest method hashCode() public int
io.mpreg.api.monitor.RecentRequest method op() public java.lang.String
io.mpreg.api.monitor.RecentRequest method outcome() public java.lang.String
io.mpreg.api.monitor.RecentRequest method startedAt() public java.time.Instant
io.mpreg.api.monitor.RecentRequest method toString() public java.lang.String
io.mpreg.api.monitor.SystemPair constructor (io.mpreg.api.MpregSystem, io.mpreg.api.MpregSystem, long, double, double, double, double, double) public
io.mpreg.api.monitor.SystemPair extends java.lang.Record
io.mpreg.api.monitor.SystemPair is public final record
io.mpreg.api.monitor.SystemPair method count() public long
io.mpreg.api.monitor.SystemPair method equals(java.lang.Object) public boolean
io.mpreg.api.monitor.SystemPair method errorRate() public double
io.mpreg.api.monitor.SystemPair method from() public io.mpreg.api.MpregSystem
io.mpreg.api.monitor.SystemPair method hashCode() public int
io.mpreg.api.monitor.SystemPair method p50Ms() public double
io.mpreg.api.monitor.SystemPair method p95Ms() public double
io.mpreg.api.monitor.SystemPair method p99Ms() public double
io.mpreg.api.monitor.SystemPair method perSecond() public double
io.mpreg.api.monitor.SystemPair method to() public io.mpreg.api.MpregSystem
io.mpreg.api.monitor.SystemPair method toString() public java.lang.String
io.mpreg.api.monitor.TimelineKey extends java.lang.Enum<io.mpreg.api.monitor.TimelineKey>
io.mpreg.api.monitor.TimelineKey field CORRELATION public static final io.mpreg.api.monitor.TimelineKey
io.mpreg.api.monitor.TimelineKey field MESSAGE public static final io.mpreg.api.monitor.TimelineKey
io.mpreg.api.monitor.TimelineKey field TRACKING public static final io.mpreg.api.monitor.TimelineKey
io.mpreg.api.monitor.TimelineKey is enum
io.mpreg.api.monitor.TimelineKey method field() public java.lang.String
io.mpreg.api.monitor.TimelineKey method valueOf(java.lang.String) public static io.mpreg.api.monitor.TimelineKey
io.mpreg.api.monitor.TimelineKey method values() public static io.mpreg.api.monitor.TimelineKey[]
io.mpreg.api.monitor.TraceContext constructor (java.lang.String, java.lang.String) public
io.mpreg.api.monitor.TraceContext extends java.lang.Record
io.mpreg.api.monitor.TraceContext field TRACE_STATE public static final java.lang.String = tracestate
io.mpreg.api.monitor.TraceContext is public final record
io.mpreg.api.monitor.TraceContext method current() public static java.util.Optional<io.mpreg.api.monitor.TraceContext>
io.mpreg.api.monitor.TraceContext method equals(java.lang.Object) public boolean
io.mpreg.api.monitor.TraceContext method fields() public java.util.Map<java.lang.String, java.lang.String>
io.mpreg.api.monitor.TraceContext method hashCode() public int
io.mpreg.api.monitor.TraceContext method in(java.util.Map<?, ?>) public static java.util.Optional<io.mpreg.api.monitor.TraceContext>
io.mpreg.api.monitor.TraceContext method onto(io.mpreg.api.Headers) public io.mpreg.api.Headers
io.mpreg.api.monitor.TraceContext method run(java.lang.Runnable) public void
io.mpreg.api.monitor.TraceContext method toString() public java.lang.String
io.mpreg.api.monitor.TraceContext method traceparent() public java.lang.String
io.mpreg.api.monitor.TraceContext method tracestate() public java.lang.String
io.mpreg.api.queue.MpregReplicas extends java.lang.annotation.Annotation
io.mpreg.api.queue.MpregReplicas has @java.lang.annotation.Documented()
io.mpreg.api.queue.MpregReplicas has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.queue.MpregReplicas has @java.lang.annotation.Target({METHOD})
io.mpreg.api.queue.MpregReplicas is extensible
io.mpreg.api.queue.MpregReplicas is public abstract @interface
io.mpreg.api.queue.MpregReplicas method value() public int
io.mpreg.api.queue.MpregReplicas requires value()
io.mpreg.api.queue.QueueBinding constructor (java.lang.String, java.util.List<java.lang.String>, int, int, boolean, java.util.Optional<io.mpreg.api.Guarantee>) public
io.mpreg.api.queue.QueueBinding method guarantee() public java.util.Optional<io.mpreg.api.Guarantee>
io.mpreg.api.queue.QueueBinding method guarantee(io.mpreg.api.Guarantee) public io.mpreg.api.queue.QueueBinding
io.mpreg.api.queue.QueueInfo constructor (java.lang.String, io.mpreg.api.queue.QueueSettings, io.mpreg.api.queue.QueueStats, boolean, java.util.Optional<java.lang.String>, java.util.List<java.lang.String>) public
io.mpreg.api.queue.QueueInfo method leader() public java.util.Optional<java.lang.String>
io.mpreg.api.queue.QueueInfo method replicas() public java.util.List<java.lang.String>
io.mpreg.api.queue.QueueMessage constructor (java.lang.Object, java.util.Optional<java.lang.String>, io.mpreg.api.Headers, java.util.Optional<io.mpreg.api.Ulid>, io.mpreg.api.Guarantee, int, java.time.Duration, java.util.Optional<java.time.Duration>, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, int, java.util.Optional<java.time.Instant>, java.util.Optional<io.mpreg.api.jta.TransactionMode>, boolean, boolean) public
io.mpreg.api.queue.QueueMessage method guaranteeSet() public boolean
io.mpreg.api.queue.QueueMessage method park() public boolean
io.mpreg.api.queue.QueueMessage method park(boolean) public io.mpreg.api.queue.QueueMessage
io.mpreg.api.queue.QueueSettings constructor (io.mpreg.api.queue.QueueType, int, int, java.time.Duration, java.util.Optional<java.time.Duration>, java.time.Duration, io.mpreg.api.queue.Dedupe, java.time.Duration, boolean, io.mpreg.api.queue.Durability, boolean, java.time.Duration, int) public
io.mpreg.api.queue.QueueSettings method replicas() public int
io.mpreg.api.queue.QueueSettings method withReplicas(int) public io.mpreg.api.queue.QueueSettings
io.mpreg.api.queue.QueueSpec constructor (java.lang.String, java.util.Optional<io.mpreg.api.queue.QueueType>, java.util.OptionalInt, java.util.OptionalInt, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>, java.util.Optional<io.mpreg.api.queue.Dedupe>, java.util.Optional<java.time.Duration>, java.util.Optional<java.lang.Boolean>, java.util.Optional<io.mpreg.api.queue.Durability>, java.util.Optional<java.lang.Boolean>, java.util.Optional<java.time.Duration>, java.util.OptionalInt) public
io.mpreg.api.queue.QueueSpec method replicas() public java.util.OptionalInt
io.mpreg.api.queue.QueueSpec$Builder method replicas(int) public io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.RoutedReceipt constructor (io.mpreg.api.Ulid, java.lang.String, java.util.List<java.lang.String>, java.util.List<java.lang.String>, io.mpreg.api.queue.SendStrategy, boolean, java.time.Duration) public
io.mpreg.api.queue.RoutedReceipt method routingTime() public java.time.Duration
io.mpreg.api.queue.SendReceipt constructor (io.mpreg.api.Ulid, java.lang.String, boolean, io.mpreg.api.queue.Durability, boolean, boolean) public
io.mpreg.api.queue.SendReceipt method parked() public boolean
io.mpreg.api.replica.ReplicaClient is extensible
io.mpreg.api.replica.ReplicaClient is public abstract interface
io.mpreg.api.replica.ReplicaClient method groups() public java.util.List<io.mpreg.api.replica.ReplicaGroup>
io.mpreg.api.replica.ReplicaClient method place(java.lang.String, java.util.List<java.lang.String>, java.util.Optional<java.lang.String>) public java.lang.String
io.mpreg.api.replica.ReplicaClient method rebalance() public int
io.mpreg.api.replica.ReplicaClient method replace(java.lang.String) public int
io.mpreg.api.replica.ReplicaClient requires groups()
io.mpreg.api.replica.ReplicaClient requires place(java.lang.String, java.util.List, java.util.Optional)
io.mpreg.api.replica.ReplicaClient requires rebalance()
io.mpreg.api.replica.ReplicaClient requires replace(java.lang.String)
io.mpreg.api.replica.ReplicaGroup constructor (java.lang.String, int, java.util.Optional<java.lang.String>, int, java.util.List<java.lang.String>, java.util.List<java.lang.String>, java.util.List<java.lang.String>, java.util.List<java.lang.String>) public
io.mpreg.api.replica.ReplicaGroup extends java.lang.Record
io.mpreg.api.replica.ReplicaGroup is public final record
io.mpreg.api.replica.ReplicaGroup method behind() public java.util.List<java.lang.String>
io.mpreg.api.replica.ReplicaGroup method equals(java.lang.Object) public boolean
io.mpreg.api.replica.ReplicaGroup method hashCode() public int
io.mpreg.api.replica.ReplicaGroup method id() public java.lang.String
io.mpreg.api.replica.ReplicaGroup method isHealthy() public boolean
io.mpreg.api.replica.ReplicaGroup method leader() public java.util.Optional<java.lang.String>
io.mpreg.api.replica.ReplicaGroup method movingTo() public java.util.List<java.lang.String>
io.mpreg.api.replica.ReplicaGroup method nodes() public java.util.List<java.lang.String>
io.mpreg.api.replica.ReplicaGroup method queues() public java.util.List<java.lang.String>
io.mpreg.api.replica.ReplicaGroup method size() public int
io.mpreg.api.replica.ReplicaGroup method term() public int
io.mpreg.api.replica.ReplicaGroup method toString() public java.lang.String
io.mpreg.api.route.RoutingClient method statistics() public java.util.Map<java.lang.String, java.lang.Object>
io.mpreg.api.rpc.CommandOutcome constructor (io.mpreg.api.rpc.CommandStatus, java.util.Optional<io.mpreg.api.Value>, java.util.Optional<io.mpreg.api.rpc.CommandOutcome$Error>, java.util.Optional<java.lang.String>, int, java.lang.String, int, double, double, java.util.Optional<io.mpreg.api.rpc.CommandOutcome$Usage>) public
io.mpreg.api.rpc.CommandOutcome method usage() public java.util.Optional<io.mpreg.api.rpc.CommandOutcome$Usage>
io.mpreg.api.rpc.CommandOutcome$Usage constructor (double, java.util.OptionalLong) public
io.mpreg.api.rpc.CommandOutcome$Usage extends java.lang.Record
io.mpreg.api.rpc.CommandOutcome$Usage is public static final record
io.mpreg.api.rpc.CommandOutcome$Usage method allocatedBytes() public java.util.OptionalLong
io.mpreg.api.rpc.CommandOutcome$Usage method cpuMs() public double
io.mpreg.api.rpc.CommandOutcome$Usage method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.CommandOutcome$Usage method hashCode() public int
io.mpreg.api.rpc.CommandOutcome$Usage method toString() public java.lang.String
io.mpreg.api.rpc.CommandProgress constructor (java.lang.String, java.lang.String, java.lang.String, java.lang.String, java.util.Optional<io.mpreg.api.rpc.CommandStatus>, double, java.lang.String, double, java.util.OptionalDouble) public
io.mpreg.api.rpc.CommandProgress method estimatedLeftMs() public java.util.OptionalDouble
io.mpreg.api.rpc.FunctionReport constructor (java.lang.String, long, long, int, double, double, double, double, double, io.mpreg.api.rpc.FunctionReport$Breakdown) public
io.mpreg.api.rpc.FunctionReport method breakdown() public io.mpreg.api.rpc.FunctionReport$Breakdown
io.mpreg.api.rpc.FunctionReport$Breakdown constructor (double, long, double, double, double, long, long, long) public
io.mpreg.api.rpc.FunctionReport$Breakdown extends java.lang.Record
io.mpreg.api.rpc.FunctionReport$Breakdown is public static final record
io.mpreg.api.rpc.FunctionReport$Breakdown method allocatedBytes() public long
io.mpreg.api.rpc.FunctionReport$Breakdown method awaitedCommands() public long
io.mpreg.api.rpc.FunctionReport$Breakdown method awaitedEvents() public long
io.mpreg.api.rpc.FunctionReport$Breakdown method cpuMs() public double
io.mpreg.api.rpc.FunctionReport$Breakdown method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.FunctionReport$Breakdown method hashCode() public int
io.mpreg.api.rpc.FunctionReport$Breakdown method publishedEvents() public long
io.mpreg.api.rpc.FunctionReport$Breakdown method runningShare() public double
io.mpreg.api.rpc.FunctionReport$Breakdown method toString() public java.lang.String
io.mpreg.api.rpc.FunctionReport$Breakdown method travellingShare() public double
io.mpreg.api.rpc.FunctionReport$Breakdown method waitingShare() public double
io.mpreg.api.rpc.ProgressOptions constructor (java.util.Optional<java.lang.String>, java.util.Optional<java.time.Duration>, java.util.Map<java.lang.String, java.lang.Object>) public
io.mpreg.api.rpc.ProgressOptions extends java.lang.Record
io.mpreg.api.rpc.ProgressOptions field DEFAULTS public static final io.mpreg.api.rpc.ProgressOptions
io.mpreg.api.rpc.ProgressOptions is public final record
io.mpreg.api.rpc.ProgressOptions method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.ProgressOptions method every() public java.util.Optional<java.time.Duration>
io.mpreg.api.rpc.ProgressOptions method every(java.time.Duration) public io.mpreg.api.rpc.ProgressOptions
io.mpreg.api.rpc.ProgressOptions method hashCode() public int
io.mpreg.api.rpc.ProgressOptions method metadata() public java.util.Map<java.lang.String, java.lang.Object>
io.mpreg.api.rpc.ProgressOptions method metadata(java.lang.String, java.lang.Object) public io.mpreg.api.rpc.ProgressOptions
io.mpreg.api.rpc.ProgressOptions method on(java.lang.String) public static io.mpreg.api.rpc.ProgressOptions
io.mpreg.api.rpc.ProgressOptions method toString() public java.lang.String
io.mpreg.api.rpc.ProgressOptions method topic() public java.util.Optional<java.lang.String>
io.mpreg.api.rpc.RpcContext method headers() public io.mpreg.api.Headers
io.mpreg.api.rpc.RpcRequest constructor (java.util.List<io.mpreg.api.rpc.Command>, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, java.util.Optional<java.time.Duration>, boolean, boolean, boolean, io.mpreg.api.Guarantee, boolean, io.mpreg.api.Priority, java.util.Optional<java.time.Instant>, java.util.Optional<io.mpreg.api.jta.TransactionMode>, io.mpreg.api.rpc.ProgressOptions, io.mpreg.api.Headers) public
io.mpreg.api.rpc.RpcRequest method headers() public io.mpreg.api.Headers
io.mpreg.api.rpc.RpcRequest method headers(io.mpreg.api.Headers) public io.mpreg.api.rpc.RpcRequest
io.mpreg.api.rpc.RpcRequest method progress(io.mpreg.api.rpc.ProgressOptions) public io.mpreg.api.rpc.RpcRequest
io.mpreg.api.rpc.RpcRequest method progressOptions() public io.mpreg.api.rpc.ProgressOptions
io.mpreg.api.spi.TraceScope extends java.lang.Object
io.mpreg.api.spi.TraceScope is public final class
io.mpreg.api.spi.TraceScope method activate(java.lang.Object) public java.lang.Object
io.mpreg.api.spi.TraceScope method current(java.lang.Object) public static io.mpreg.api.monitor.TraceContext
io.mpreg.api.spi.TraceScope method deactivate(java.lang.Object) public static java.lang.Object
io.mpreg.api.spi.TraceScope method of(java.lang.Object, io.mpreg.api.monitor.TraceContext) public static java.lang.Object
io.mpreg.api.spi.TraceScope method ofMessage(java.lang.Object, io.mpreg.api.Headers) public static java.lang.Object
io.mpreg.api.spi.TraceScope method toString() public java.lang.String
io.mpreg.api.spi.TraceScope method withoutTrace(java.lang.Object) public static java.lang.Object
io.mpreg.api.topic.ControlTopic extends java.lang.Object
io.mpreg.api.topic.ControlTopic is public abstract class
io.mpreg.api.topic.ControlTopic method pattern() public java.lang.String
io.mpreg.api.topic.ControlTopic method read(java.lang.String) public java.util.Optional<java.util.List<java.lang.String>>
io.mpreg.api.topic.ControlTopic method toString() public java.lang.String
io.mpreg.api.topic.ControlTopic$One extends io.mpreg.api.topic.ControlTopic
io.mpreg.api.topic.ControlTopic$One is public static final class
io.mpreg.api.topic.ControlTopic$One method topic(java.lang.String) public java.lang.String
io.mpreg.api.topic.ControlTopic$Two extends io.mpreg.api.topic.ControlTopic
io.mpreg.api.topic.ControlTopic$Two is public static final class
io.mpreg.api.topic.ControlTopic$Two method topic(java.lang.String, java.lang.String) public java.lang.String
io.mpreg.api.topic.ControlTopic$Two method withFirst(java.lang.String) public java.lang.String
io.mpreg.api.topic.ControlTopic$Two method withSecond(java.lang.String) public java.lang.String
io.mpreg.api.topic.ControlTopics extends java.lang.Object
io.mpreg.api.topic.ControlTopics field CACHE_ANALYTICS public static final io.mpreg.api.topic.ControlTopic$Two
io.mpreg.api.topic.ControlTopics field CACHE_COORDINATION public static final io.mpreg.api.topic.ControlTopic$Two
io.mpreg.api.topic.ControlTopics field CACHE_EVENTS public static final io.mpreg.api.topic.ControlTopic$Two
io.mpreg.api.topic.ControlTopics field CACHE_FEDERATION_SYNC public static final io.mpreg.api.topic.ControlTopic$Two
io.mpreg.api.topic.ControlTopics field CACHE_GOSSIP public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field CACHE_INVALIDATION public static final io.mpreg.api.topic.ControlTopic$Two
io.mpreg.api.topic.ControlTopics field CLUSTER_CACHE public static final io.mpreg.api.topic.ControlTopic$Two
io.mpreg.api.topic.ControlTopics field CLUSTER_JOIN public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field CLUSTER_LEAVE public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field CLUSTER_SYNC public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field FEDERATION_FORWARD public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field GOSSIP_MEMBERSHIP public static final io.mpreg.api.topic.ControlTopic$Two
io.mpreg.api.topic.ControlTopics field MONITORING_ALERT public static final io.mpreg.api.topic.ControlTopic$Two
io.mpreg.api.topic.ControlTopics field QUEUE_BOUND public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field QUEUE_COMPLETED public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field QUEUE_DLQ public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field QUEUE_ENQUEUED public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field QUEUE_FAILED public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field QUEUE_PROCESSING public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field QUEUE_UNBOUND public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field RPC_COMMAND_COMPLETED public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field RPC_COMMAND_FAILED public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field RPC_COMMAND_PROGRESS public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field RPC_COMMAND_STARTED public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field RPC_DEPENDENCY_RESOLVED public static final io.mpreg.api.topic.ControlTopic$Two
io.mpreg.api.topic.ControlTopics field RPC_FUNCTION_COMPLETED public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field RPC_FUNCTION_FAILED public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field RPC_LEVEL_COMPLETED public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field RPC_LEVEL_STARTED public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field SECURITY_DENIED public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field SUBSCRIPTION_CREATED public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field SUBSCRIPTION_DELETED public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics field SUBSCRIPTION_FAILED public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics is public final class
io.mpreg.api.topic.ControlTopics$Patterns extends java.lang.Object
io.mpreg.api.topic.ControlTopics$Patterns field CACHE_ANALYTICS public static final java.lang.String = mpreg.cache.analytics.*.*
io.mpreg.api.topic.ControlTopics$Patterns field CACHE_COORDINATION public static final java.lang.String = mpreg.cache.coordination.*.*
io.mpreg.api.topic.ControlTopics$Patterns field CACHE_EVENTS public static final java.lang.String = mpreg.cache.events.*.*
io.mpreg.api.topic.ControlTopics$Patterns field CACHE_FEDERATION_SYNC public static final java.lang.String = mpreg.cache.federation.sync.*.*
io.mpreg.api.topic.ControlTopics$Patterns field CACHE_GOSSIP public static final java.lang.String = mpreg.cache.gossip.*
io.mpreg.api.topic.ControlTopics$Patterns field CACHE_INVALIDATION public static final java.lang.String = mpreg.cache.invalidation.*.*
io.mpreg.api.topic.ControlTopics$Patterns field CLUSTER_CACHE public static final java.lang.String = mpreg.federation.cluster.*.cache.*
io.mpreg.api.topic.ControlTopics$Patterns field CLUSTER_JOIN public static final java.lang.String = mpreg.federation.cluster.*.join
io.mpreg.api.topic.ControlTopics$Patterns field CLUSTER_LEAVE public static final java.lang.String = mpreg.federation.cluster.*.leave
io.mpreg.api.topic.ControlTopics$Patterns field CLUSTER_SYNC public static final java.lang.String = mpreg.federation.cluster.*.sync
io.mpreg.api.topic.ControlTopics$Patterns field FEDERATION_FORWARD public static final java.lang.String = mpreg.federation.forward.*.#
io.mpreg.api.topic.ControlTopics$Patterns field GOSSIP_MEMBERSHIP public static final java.lang.String = mpreg.gossip.membership.*.*
io.mpreg.api.topic.ControlTopics$Patterns field MONITORING_ALERT public static final java.lang.String = mpreg.monitoring.alert.*.*
io.mpreg.api.topic.ControlTopics$Patterns field QUEUE_BOUND public static final java.lang.String = mpreg.queue.*.bound
io.mpreg.api.topic.ControlTopics$Patterns field QUEUE_COMPLETED public static final java.lang.String = mpreg.queue.*.completed
io.mpreg.api.topic.ControlTopics$Patterns field QUEUE_DLQ public static final java.lang.String = mpreg.queue.*.dlq
io.mpreg.api.topic.ControlTopics$Patterns field QUEUE_ENQUEUED public static final java.lang.String = mpreg.queue.*.enqueued
io.mpreg.api.topic.ControlTopics$Patterns field QUEUE_FAILED public static final java.lang.String = mpreg.queue.*.failed
io.mpreg.api.topic.ControlTopics$Patterns field QUEUE_PROCESSING public static final java.lang.String = mpreg.queue.*.processing
io.mpreg.api.topic.ControlTopics$Patterns field QUEUE_UNBOUND public static final java.lang.String = mpreg.queue.*.unbound
io.mpreg.api.topic.ControlTopics$Patterns field RPC_COMMAND_COMPLETED public static final java.lang.String = mpreg.rpc.command.*.completed
io.mpreg.api.topic.ControlTopics$Patterns field RPC_COMMAND_FAILED public static final java.lang.String = mpreg.rpc.command.*.failed
io.mpreg.api.topic.ControlTopics$Patterns field RPC_COMMAND_PROGRESS public static final java.lang.String = mpreg.rpc.command.*.progress
io.mpreg.api.topic.ControlTopics$Patterns field RPC_COMMAND_STARTED public static final java.lang.String = mpreg.rpc.command.*.started
io.mpreg.api.topic.ControlTopics$Patterns field RPC_DEPENDENCY_RESOLVED public static final java.lang.String = mpreg.rpc.dependency.*.*.resolved
io.mpreg.api.topic.ControlTopics$Patterns field RPC_FUNCTION_COMPLETED public static final java.lang.String = mpreg.rpc.function.#.completed
io.mpreg.api.topic.ControlTopics$Patterns field RPC_FUNCTION_FAILED public static final java.lang.String = mpreg.rpc.function.#.failed
io.mpreg.api.topic.ControlTopics$Patterns field RPC_LEVEL_COMPLETED public static final java.lang.String = mpreg.rpc.level.*.completed
io.mpreg.api.topic.ControlTopics$Patterns field RPC_LEVEL_STARTED public static final java.lang.String = mpreg.rpc.level.*.started
io.mpreg.api.topic.ControlTopics$Patterns field SECURITY_DENIED public static final java.lang.String = mpreg.security.denied.*
io.mpreg.api.topic.ControlTopics$Patterns field SUBSCRIPTION_CREATED public static final java.lang.String = mpreg.pubsub.subscription.*.created
io.mpreg.api.topic.ControlTopics$Patterns field SUBSCRIPTION_DELETED public static final java.lang.String = mpreg.pubsub.subscription.*.deleted
io.mpreg.api.topic.ControlTopics$Patterns field SUBSCRIPTION_FAILED public static final java.lang.String = mpreg.pubsub.subscription.*.failed
io.mpreg.api.topic.ControlTopics$Patterns is public static final class
io.mpreg.api.topic.SubscriptionOptions extends java.lang.annotation.Annotation
io.mpreg.api.topic.SubscriptionOptions has @java.lang.annotation.Documented()
io.mpreg.api.topic.SubscriptionOptions has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.topic.SubscriptionOptions has @java.lang.annotation.Target({METHOD})
io.mpreg.api.topic.SubscriptionOptions is extensible
io.mpreg.api.topic.SubscriptionOptions is public abstract @interface
io.mpreg.api.topic.SubscriptionOptions method backlog() public java.lang.String default []
io.mpreg.api.topic.SubscriptionOptions method choice() public io.mpreg.api.topic.GroupChoice default [ROUND_ROBIN]
io.mpreg.api.topic.SubscriptionOptions method durable() public java.lang.String default []
io.mpreg.api.topic.SubscriptionOptions method filter() public java.lang.String[] default [[]]
io.mpreg.api.topic.SubscriptionOptions method fixedOnSlow() public boolean default [false]
io.mpreg.api.topic.SubscriptionOptions method persistent() public boolean default [false]
io.mpreg.api.topic.SubscriptionSpec constructor (java.util.Optional<java.lang.String>, java.util.List<java.lang.String>, java.util.Optional<java.lang.String>, io.mpreg.api.topic.GroupChoice, java.util.Map<java.lang.String, java.lang.String>, java.time.Duration, java.util.Optional<io.mpreg.api.Ulid>, java.util.Optional<java.lang.String>, boolean, java.util.OptionalInt, java.util.Optional<io.mpreg.api.topic.SlowConsumerPolicy>, java.util.Optional<java.lang.String>) public
io.mpreg.api.topic.SubscriptionSpec method slowPolicy() public java.util.Optional<io.mpreg.api.topic.SlowConsumerPolicy>
io.mpreg.api.topic.TopicClient method publishUnconfirmed(io.mpreg.api.topic.Publication) public void
io.mpreg.api.transaction.DeferredOperation$SendVia constructor (io.mpreg.api.Ulid, java.lang.String, io.mpreg.api.queue.QueueMessage, io.mpreg.api.queue.SendStrategy, boolean) public
io.mpreg.api.transaction.DeferredOperation$SendVia method byDefaultStrategy() public io.mpreg.api.transaction.DeferredOperation$SendVia
io.mpreg.api.transaction.DeferredOperation$SendVia method strategySet() public boolean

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

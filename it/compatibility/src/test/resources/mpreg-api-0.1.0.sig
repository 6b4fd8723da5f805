io.mpreg.api.Attachment extends java.lang.Enum<io.mpreg.api.Attachment>
io.mpreg.api.Attachment field BRIDGED public static final io.mpreg.api.Attachment
io.mpreg.api.Attachment field REMOTE public static final io.mpreg.api.Attachment
io.mpreg.api.Attachment field SHARED public static final io.mpreg.api.Attachment
io.mpreg.api.Attachment is enum
io.mpreg.api.Attachment method valueOf(java.lang.String) public static io.mpreg.api.Attachment
io.mpreg.api.Attachment method values() public static io.mpreg.api.Attachment[]
io.mpreg.api.ErrorCode extends java.lang.Enum<io.mpreg.api.ErrorCode>
io.mpreg.api.ErrorCode field BAD_CONFIGURATION public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field BAD_GRAPH public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field BAD_REQUEST public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field CALL_TIMED_OUT public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field CANCELLED public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field CONFLICT public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field CONVERSION public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field EXECUTION_FAILED public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field FORBIDDEN public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field INTERNAL public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field LIMIT_REACHED public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field NOT_AUTHENTICATED public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field NOT_FOUND public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field PAYLOAD_TOO_LARGE public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field PROTOCOL public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field PROVIDER_UNREACHABLE public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field STORAGE public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field STORAGE_CORRUPT public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field STORAGE_FULL public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field STORAGE_LOCKED public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field TIMED_OUT public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field UNAVAILABLE public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field UNKNOWN_FUNCTION public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field UNRESOLVABLE_REFERENCE public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode is enum
io.mpreg.api.ErrorCode method id() public java.lang.String
io.mpreg.api.ErrorCode method of(java.lang.String) public static java.util.Optional<io.mpreg.api.ErrorCode>
io.mpreg.api.ErrorCode method valueOf(java.lang.String) public static io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode method values() public static io.mpreg.api.ErrorCode[]
io.mpreg.api.Guarantee extends java.lang.Enum<io.mpreg.api.Guarantee>
io.mpreg.api.Guarantee field AT_LEAST_ONCE public static final io.mpreg.api.Guarantee
io.mpreg.api.Guarantee field BROADCAST public static final io.mpreg.api.Guarantee
io.mpreg.api.Guarantee field EXACTLY_ONCE public static final io.mpreg.api.Guarantee
io.mpreg.api.Guarantee field FIRE_AND_FORGET public static final io.mpreg.api.Guarantee
io.mpreg.api.Guarantee field QUORUM public static final io.mpreg.api.Guarantee
io.mpreg.api.Guarantee is enum
io.mpreg.api.Guarantee method valueOf(java.lang.String) public static io.mpreg.api.Guarantee
io.mpreg.api.Guarantee method values() public static io.mpreg.api.Guarantee[]
io.mpreg.api.Headers constructor (java.util.Map<java.lang.String, java.lang.String>) public
io.mpreg.api.Headers extends java.lang.Record
io.mpreg.api.Headers field CORRELATION_ID public static final java.lang.String = correlationId
io.mpreg.api.Headers field NONE public static final io.mpreg.api.Headers
io.mpreg.api.Headers field PRINCIPAL public static final java.lang.String = principal
io.mpreg.api.Headers field TRACE_PARENT public static final java.lang.String = traceparent
io.mpreg.api.Headers is public final record
io.mpreg.api.Headers method contains(java.util.Map<java.lang.String, java.lang.String>) public boolean
io.mpreg.api.Headers method correlationId() public java.util.Optional<java.lang.String>
io.mpreg.api.Headers method equals(java.lang.Object) public boolean
io.mpreg.api.Headers method get(java.lang.String) public java.util.Optional<java.lang.String>
io.mpreg.api.Headers method hashCode() public int
io.mpreg.api.Headers method of(java.lang.String, java.lang.String) public static io.mpreg.api.Headers
io.mpreg.api.Headers method principal() public java.util.Optional<java.lang.String>
io.mpreg.api.Headers method toString() public java.lang.String
io.mpreg.api.Headers method values() public java.util.Map<java.lang.String, java.lang.String>
io.mpreg.api.Headers method with(java.lang.String, java.lang.String) public io.mpreg.api.Headers
io.mpreg.api.Headers method without(java.lang.String) public io.mpreg.api.Headers
io.mpreg.api.Message constructor (io.mpreg.api.Ulid, java.lang.String, T, io.mpreg.api.Payload, io.mpreg.api.Headers, java.time.Instant, boolean) public
io.mpreg.api.Message extends java.lang.Record
io.mpreg.api.Message is public final record<T>
io.mpreg.api.Message method body() public T
io.mpreg.api.Message method equals(java.lang.Object) public boolean
io.mpreg.api.Message method hashCode() public int
io.mpreg.api.Message method headers() public io.mpreg.api.Headers
io.mpreg.api.Message method id() public io.mpreg.api.Ulid
io.mpreg.api.Message method payload() public io.mpreg.api.Payload
io.mpreg.api.Message method replayed() public boolean
io.mpreg.api.Message method timestamp() public java.time.Instant
io.mpreg.api.Message method toString() public java.lang.String
io.mpreg.api.Message method topic() public java.lang.String
io.mpreg.api.Message method withBody(U) public io.mpreg.api.Message<U>
io.mpreg.api.MpregAccessException extends io.mpreg.api.MpregException
io.mpreg.api.MpregAccessException is public final class
io.mpreg.api.MpregClient is extensible
io.mpreg.api.MpregClient is public abstract interface
io.mpreg.api.MpregClient method attachment() public io.mpreg.api.Attachment
io.mpreg.api.MpregClient method cache(java.lang.String) public io.mpreg.api.cache.CacheClient
io.mpreg.api.MpregClient method explain(java.lang.String) public io.mpreg.api.route.Explanation
io.mpreg.api.MpregClient method monitor() public io.mpreg.api.monitor.MonitorClient
io.mpreg.api.MpregClient method node() public io.mpreg.api.NodeInfo
io.mpreg.api.MpregClient method queues() public io.mpreg.api.queue.QueueClient
io.mpreg.api.MpregClient method rpc() public io.mpreg.api.rpc.RpcClient
io.mpreg.api.MpregClient method topics() public io.mpreg.api.topic.TopicClient
io.mpreg.api.MpregClient requires attachment()
io.mpreg.api.MpregClient requires cache(java.lang.String)
io.mpreg.api.MpregClient requires explain(java.lang.String)
io.mpreg.api.MpregClient requires monitor()
io.mpreg.api.MpregClient requires node()
io.mpreg.api.MpregClient requires queues()
io.mpreg.api.MpregClient requires rpc()
io.mpreg.api.MpregClient requires topics()
io.mpreg.api.MpregConfigException extends io.mpreg.api.MpregException
io.mpreg.api.MpregConfigException is public final class
io.mpreg.api.MpregConfigException method of(java.util.List<java.lang.String>) public static io.mpreg.api.MpregConfigException
io.mpreg.api.MpregException constructor (io.mpreg.api.ErrorCode, java.lang.String, java.util.Map<java.lang.String, ?>, java.lang.Throwable) protected
io.mpreg.api.MpregException extends java.lang.RuntimeException
io.mpreg.api.MpregException is extensible
io.mpreg.api.MpregException is public class
io.mpreg.api.MpregException method code() public io.mpreg.api.ErrorCode
io.mpreg.api.MpregException method details() public java.util.Map<java.lang.String, java.lang.Object>
io.mpreg.api.MpregException method of(io.mpreg.api.ErrorCode, java.lang.String) public static io.mpreg.api.MpregException
io.mpreg.api.MpregException method of(io.mpreg.api.ErrorCode, java.lang.String, java.util.Map<java.lang.String, ?>) public static io.mpreg.api.MpregException
io.mpreg.api.MpregException method of(io.mpreg.api.ErrorCode, java.lang.String, java.util.Map<java.lang.String, ?>, java.lang.Throwable) public static io.mpreg.api.MpregException
io.mpreg.api.MpregException method toString() public java.lang.String
io.mpreg.api.MpregLimitException extends io.mpreg.api.MpregException
io.mpreg.api.MpregLimitException is public final class
io.mpreg.api.MpregLimitException method of(java.lang.String, long) public static io.mpreg.api.MpregLimitException
io.mpreg.api.MpregLimitException method refusal(java.lang.String, java.util.Map<java.lang.String, ?>) public static io.mpreg.api.MpregLimitException
io.mpreg.api.MpregLimitException method refusal(java.lang.String, long, long) public static io.mpreg.api.MpregLimitException
io.mpreg.api.MpregProtocolException extends io.mpreg.api.MpregException
io.mpreg.api.MpregProtocolException is public final class
io.mpreg.api.MpregRequestException extends io.mpreg.api.MpregException
io.mpreg.api.MpregRequestException is public final class
io.mpreg.api.MpregRequestException method field(java.lang.String, java.lang.String) public static io.mpreg.api.MpregRequestException
io.mpreg.api.MpregRequestException method notFound(java.lang.String, java.lang.String) public static io.mpreg.api.MpregRequestException
io.mpreg.api.MpregRpcException extends io.mpreg.api.MpregException
io.mpreg.api.MpregRpcException is public final class
io.mpreg.api.MpregStorageException extends io.mpreg.api.MpregException
io.mpreg.api.MpregStorageException is public final class
io.mpreg.api.MpregSystem extends java.lang.Enum<io.mpreg.api.MpregSystem>
io.mpreg.api.MpregSystem field CACHE public static final io.mpreg.api.MpregSystem
io.mpreg.api.MpregSystem field FEDERATION public static final io.mpreg.api.MpregSystem
io.mpreg.api.MpregSystem field PUBSUB public static final io.mpreg.api.MpregSystem
io.mpreg.api.MpregSystem field QUEUE public static final io.mpreg.api.MpregSystem
io.mpreg.api.MpregSystem field RPC public static final io.mpreg.api.MpregSystem
io.mpreg.api.MpregSystem field TRANSPORT public static final io.mpreg.api.MpregSystem
io.mpreg.api.MpregSystem is enum
io.mpreg.api.MpregSystem method label() public java.lang.String
io.mpreg.api.MpregSystem method trackingPrefix() public java.lang.String
io.mpreg.api.MpregSystem method valueOf(java.lang.String) public static io.mpreg.api.MpregSystem
io.mpreg.api.MpregSystem method values() public static io.mpreg.api.MpregSystem[]
io.mpreg.api.MpregTimeoutException extends io.mpreg.api.MpregException
io.mpreg.api.MpregTimeoutException is public final class
io.mpreg.api.MpregUnavailableException extends io.mpreg.api.MpregException
io.mpreg.api.MpregUnavailableException is public final class
io.mpreg.api.NodeInfo constructor (java.lang.String, java.lang.String, java.lang.String) public
io.mpreg.api.NodeInfo extends java.lang.Record
io.mpreg.api.NodeInfo is public final record
io.mpreg.api.NodeInfo method cluster() public java.lang.String
io.mpreg.api.NodeInfo method equals(java.lang.Object) public boolean
io.mpreg.api.NodeInfo method hashCode() public int
io.mpreg.api.NodeInfo method node() public java.lang.String
io.mpreg.api.NodeInfo method toString() public java.lang.String
io.mpreg.api.NodeInfo method version() public java.lang.String
io.mpreg.api.Payload constructor (java.lang.String, byte[]) public
io.mpreg.api.Payload extends java.lang.Object
io.mpreg.api.Payload field JSON public static final java.lang.String = application/json
io.mpreg.api.Payload field NULL public static final io.mpreg.api.Payload
io.mpreg.api.Payload is public final class
io.mpreg.api.Payload method bytes() public byte[]
io.mpreg.api.Payload method contentType() public java.lang.String
io.mpreg.api.Payload method equals(java.lang.Object) public boolean
io.mpreg.api.Payload method hashCode() public int
io.mpreg.api.Payload method holds(java.lang.Class<?>) public boolean
io.mpreg.api.Payload method isJson() public boolean
io.mpreg.api.Payload method isPlain(java.lang.Object) public static boolean
io.mpreg.api.Payload method json(byte[]) public static io.mpreg.api.Payload
io.mpreg.api.Payload method json(java.lang.Object, java.util.function.Function<java.lang.Object, byte[]>) public static io.mpreg.api.Payload
io.mpreg.api.Payload method json(java.lang.String) public static io.mpreg.api.Payload
io.mpreg.api.Payload method size() public int
io.mpreg.api.Payload method sizeBound() public long
io.mpreg.api.Payload method text() public java.lang.String
io.mpreg.api.Payload method toString() public java.lang.String
io.mpreg.api.Payload method value() public java.util.Optional<java.lang.Object>
io.mpreg.api.Payload method weight() public int
io.mpreg.api.Priority extends java.lang.Enum<io.mpreg.api.Priority>
io.mpreg.api.Priority field BULK public static final io.mpreg.api.Priority
io.mpreg.api.Priority field CRITICAL public static final io.mpreg.api.Priority
io.mpreg.api.Priority field HIGH public static final io.mpreg.api.Priority
io.mpreg.api.Priority field LOW public static final io.mpreg.api.Priority
io.mpreg.api.Priority field NORMAL public static final io.mpreg.api.Priority
io.mpreg.api.Priority is enum
io.mpreg.api.Priority method valueOf(java.lang.String) public static io.mpreg.api.Priority
io.mpreg.api.Priority method values() public static io.mpreg.api.Priority[]
io.mpreg.api.Registration extends java.lang.AutoCloseable
io.mpreg.api.Registration is extensible
io.mpreg.api.Registration is public abstract interface
io.mpreg.api.Registration method close() public void
io.mpreg.api.Registration method id() public java.lang.String
io.mpreg.api.Registration requires close()
io.mpreg.api.Registration requires id()
io.mpreg.api.Ulid constructor (long, long) public
io.mpreg.api.Ulid extends java.lang.Comparable<io.mpreg.api.Ulid>
io.mpreg.api.Ulid extends java.lang.Record
io.mpreg.api.Ulid field LENGTH public static final int = 26
io.mpreg.api.Ulid is public final record
io.mpreg.api.Ulid method compareTo(io.mpreg.api.Ulid) public int
io.mpreg.api.Ulid method equals(java.lang.Object) public boolean
io.mpreg.api.Ulid method hashCode() public int
io.mpreg.api.Ulid method high() public long
io.mpreg.api.Ulid method instant() public java.time.Instant
io.mpreg.api.Ulid method isValid(java.lang.String) public static boolean
io.mpreg.api.Ulid method low() public long
io.mpreg.api.Ulid method millis() public long
io.mpreg.api.Ulid method parse(java.lang.String) public static io.mpreg.api.Ulid
io.mpreg.api.Ulid method toString() public java.lang.String
io.mpreg.api.Value constructor (io.mpreg.api.Payload, io.mpreg.api.codec.ValueCodec) public
io.mpreg.api.Value extends java.lang.Object
io.mpreg.api.Value is public final class
io.mpreg.api.Value method as(java.lang.Class<T>) public T
io.mpreg.api.Value method as(java.lang.reflect.Type) public T
io.mpreg.api.Value method equals(java.lang.Object) public boolean
io.mpreg.api.Value method hashCode() public int
io.mpreg.api.Value method payload() public io.mpreg.api.Payload
io.mpreg.api.Value method toString() public java.lang.String
io.mpreg.api.cache.AtomicOperation extends java.lang.Enum<io.mpreg.api.cache.AtomicOperation>
io.mpreg.api.cache.AtomicOperation field APPEND public static final io.mpreg.api.cache.AtomicOperation
io.mpreg.api.cache.AtomicOperation field COMPARE_AND_SET public static final io.mpreg.api.cache.AtomicOperation
io.mpreg.api.cache.AtomicOperation field DECREMENT public static final io.mpreg.api.cache.AtomicOperation
io.mpreg.api.cache.AtomicOperation field INCREMENT public static final io.mpreg.api.cache.AtomicOperation
io.mpreg.api.cache.AtomicOperation field PREPEND public static final io.mpreg.api.cache.AtomicOperation
io.mpreg.api.cache.AtomicOperation field PUT_IF_ABSENT public static final io.mpreg.api.cache.AtomicOperation
io.mpreg.api.cache.AtomicOperation field TEST_AND_SET public static final io.mpreg.api.cache.AtomicOperation
io.mpreg.api.cache.AtomicOperation is enum
io.mpreg.api.cache.AtomicOperation method valueOf(java.lang.String) public static io.mpreg.api.cache.AtomicOperation
io.mpreg.api.cache.AtomicOperation method values() public static io.mpreg.api.cache.AtomicOperation[]
io.mpreg.api.cache.AtomicResult constructor (boolean, io.mpreg.api.Value, io.mpreg.api.Value, java.lang.String) public
io.mpreg.api.cache.AtomicResult extends java.lang.Record
io.mpreg.api.cache.AtomicResult is public final record
io.mpreg.api.cache.AtomicResult method equals(java.lang.Object) public boolean
io.mpreg.api.cache.AtomicResult method hashCode() public int
io.mpreg.api.cache.AtomicResult method newValue() public io.mpreg.api.Value
io.mpreg.api.cache.AtomicResult method oldValue() public io.mpreg.api.Value
io.mpreg.api.cache.AtomicResult method reason() public java.lang.String
io.mpreg.api.cache.AtomicResult method success() public boolean
io.mpreg.api.cache.AtomicResult method toString() public java.lang.String
io.mpreg.api.cache.CacheCheck constructor (long, java.util.List<io.mpreg.api.cache.CacheDifference>, boolean, int, java.util.Map<java.lang.String, java.lang.Long>, java.util.Set<java.lang.String>) public
io.mpreg.api.cache.CacheCheck extends java.lang.Record
io.mpreg.api.cache.CacheCheck is public final record
io.mpreg.api.cache.CacheCheck method agrees() public boolean
io.mpreg.api.cache.CacheCheck method differences() public java.util.List<io.mpreg.api.cache.CacheDifference>
io.mpreg.api.cache.CacheCheck method equals(java.lang.Object) public boolean
io.mpreg.api.cache.CacheCheck method hashCode() public int
io.mpreg.api.cache.CacheCheck method keys() public long
io.mpreg.api.cache.CacheCheck method more() public boolean
io.mpreg.api.cache.CacheCheck method nodes() public java.util.Map<java.lang.String, java.lang.Long>
io.mpreg.api.cache.CacheCheck method repaired() public int
io.mpreg.api.cache.CacheCheck method silent() public java.util.Set<java.lang.String>
io.mpreg.api.cache.CacheCheck method toString() public java.lang.String
io.mpreg.api.cache.CacheClient is extensible
io.mpreg.api.cache.CacheClient is public abstract interface
io.mpreg.api.cache.CacheClient method atomic(java.lang.String, io.mpreg.api.cache.AtomicOperation, java.lang.Object, java.lang.Object) public io.mpreg.api.cache.AtomicResult
io.mpreg.api.cache.CacheClient method check(boolean) public java.util.concurrent.CompletionStage<io.mpreg.api.cache.CacheCheck>
io.mpreg.api.cache.CacheClient method clear() public long
io.mpreg.api.cache.CacheClient method configure(io.mpreg.api.cache.RegionSpec) public boolean
io.mpreg.api.cache.CacheClient method contains(java.lang.String) public boolean
io.mpreg.api.cache.CacheClient method entry(java.lang.String) public java.util.Optional<io.mpreg.api.cache.CacheEntry>
io.mpreg.api.cache.CacheClient method get(java.lang.String) public java.util.Optional<io.mpreg.api.Value>
io.mpreg.api.cache.CacheClient method get(java.lang.String, java.lang.Class<T>) public java.util.Optional<T>
io.mpreg.api.cache.CacheClient method getAll(java.util.Collection<java.lang.String>) public java.util.Map<java.lang.String, io.mpreg.api.Value>
io.mpreg.api.cache.CacheClient method getOrLoad(java.lang.String, java.lang.Class<T>, io.mpreg.api.cache.CacheLoader<T>, io.mpreg.api.cache.PutOptions) public T
io.mpreg.api.cache.CacheClient method getOrLoadAll(java.util.Collection<java.lang.String>, java.lang.Class<T>, io.mpreg.api.cache.CacheLoader<T>, io.mpreg.api.cache.PutOptions) public java.util.Map<java.lang.String, T>
io.mpreg.api.cache.CacheClient method invalidate(java.lang.String) public int
io.mpreg.api.cache.CacheClient method invalidateDependency(java.lang.String) public int
io.mpreg.api.cache.CacheClient method invalidatePattern(java.lang.String) public int
io.mpreg.api.cache.CacheClient method invalidateTag(java.lang.String) public int
io.mpreg.api.cache.CacheClient method put(java.lang.String, java.lang.Object) public io.mpreg.api.cache.PutReceipt
io.mpreg.api.cache.CacheClient method put(java.lang.String, java.lang.Object, io.mpreg.api.cache.PutOptions) public io.mpreg.api.cache.PutReceipt
io.mpreg.api.cache.CacheClient method putAll(java.util.Map<java.lang.String, ?>, io.mpreg.api.cache.PutOptions) public int
io.mpreg.api.cache.CacheClient method region() public java.lang.String
io.mpreg.api.cache.CacheClient method remove(java.lang.String) public boolean
io.mpreg.api.cache.CacheClient method removeAll(java.util.Collection<java.lang.String>) public int
io.mpreg.api.cache.CacheClient method scan(java.lang.String, int, java.util.Optional<java.lang.String>) public io.mpreg.api.cache.ScanPage
io.mpreg.api.cache.CacheClient method stats() public io.mpreg.api.cache.CacheStats
io.mpreg.api.cache.CacheClient method structure(java.lang.String, io.mpreg.api.cache.StructureType, java.lang.String, java.util.Map<java.lang.String, ?>) public io.mpreg.api.cache.StructureResult
io.mpreg.api.cache.CacheClient method warm(java.util.Collection<java.lang.String>, java.lang.Class<T>, io.mpreg.api.cache.CacheLoader<T>, io.mpreg.api.cache.WarmOptions) public java.util.concurrent.CompletionStage<io.mpreg.api.cache.WarmUp>
io.mpreg.api.cache.CacheClient method warmFromPeers() public java.util.concurrent.CompletionStage<io.mpreg.api.cache.PeerWarmUp>
io.mpreg.api.cache.CacheClient requires atomic(java.lang.String, io.mpreg.api.cache.AtomicOperation, java.lang.Object, java.lang.Object)
io.mpreg.api.cache.CacheClient requires check(boolean)
io.mpreg.api.cache.CacheClient requires clear()
io.mpreg.api.cache.CacheClient requires configure(io.mpreg.api.cache.RegionSpec)
io.mpreg.api.cache.CacheClient requires contains(java.lang.String)
io.mpreg.api.cache.CacheClient requires entry(java.lang.String)
io.mpreg.api.cache.CacheClient requires get(java.lang.String)
io.mpreg.api.cache.CacheClient requires get(java.lang.String, java.lang.Class)
io.mpreg.api.cache.CacheClient requires getOrLoad(java.lang.String, java.lang.Class, io.mpreg.api.cache.CacheLoader, io.mpreg.api.cache.PutOptions)
io.mpreg.api.cache.CacheClient requires invalidate(java.lang.String)
io.mpreg.api.cache.CacheClient requires invalidateDependency(java.lang.String)
io.mpreg.api.cache.CacheClient requires invalidatePattern(java.lang.String)
io.mpreg.api.cache.CacheClient requires invalidateTag(java.lang.String)
io.mpreg.api.cache.CacheClient requires put(java.lang.String, java.lang.Object, io.mpreg.api.cache.PutOptions)
io.mpreg.api.cache.CacheClient requires region()
io.mpreg.api.cache.CacheClient requires remove(java.lang.String)
io.mpreg.api.cache.CacheClient requires scan(java.lang.String, int, java.util.Optional)
io.mpreg.api.cache.CacheClient requires stats()
io.mpreg.api.cache.CacheClient requires structure(java.lang.String, io.mpreg.api.cache.StructureType, java.lang.String, java.util.Map)
io.mpreg.api.cache.CacheClient requires warmFromPeers()
io.mpreg.api.cache.CacheDifference constructor (java.lang.String, io.mpreg.api.cache.CacheDifference$Kind, java.lang.String) public
io.mpreg.api.cache.CacheDifference extends java.lang.Record
io.mpreg.api.cache.CacheDifference is public final record
io.mpreg.api.cache.CacheDifference method equals(java.lang.Object) public boolean
io.mpreg.api.cache.CacheDifference method hashCode() public int
io.mpreg.api.cache.CacheDifference method key() public java.lang.String
io.mpreg.api.cache.CacheDifference method kind() public io.mpreg.api.cache.CacheDifference$Kind
io.mpreg.api.cache.CacheDifference method node() public java.lang.String
io.mpreg.api.cache.CacheDifference method toString() public java.lang.String
io.mpreg.api.cache.CacheDifference$Kind extends java.lang.Enum<io.mpreg.api.cache.CacheDifference$Kind>
io.mpreg.api.cache.CacheDifference$Kind field MISSING_HERE public static final io.mpreg.api.cache.CacheDifference$Kind
io.mpreg.api.cache.CacheDifference$Kind field MISSING_THERE public static final io.mpreg.api.cache.CacheDifference$Kind
io.mpreg.api.cache.CacheDifference$Kind field VALUE public static final io.mpreg.api.cache.CacheDifference$Kind
io.mpreg.api.cache.CacheDifference$Kind is enum
io.mpreg.api.cache.CacheDifference$Kind method valueOf(java.lang.String) public static io.mpreg.api.cache.CacheDifference$Kind
io.mpreg.api.cache.CacheDifference$Kind method values() public static io.mpreg.api.cache.CacheDifference$Kind[]
io.mpreg.api.cache.CacheEntry constructor (io.mpreg.api.Value, io.mpreg.api.cache.EntryMetadata) public
io.mpreg.api.cache.CacheEntry extends java.lang.Record
io.mpreg.api.cache.CacheEntry is public final record
io.mpreg.api.cache.CacheEntry method equals(java.lang.Object) public boolean
io.mpreg.api.cache.CacheEntry method hashCode() public int
io.mpreg.api.cache.CacheEntry method metadata() public io.mpreg.api.cache.EntryMetadata
io.mpreg.api.cache.CacheEntry method toString() public java.lang.String
io.mpreg.api.cache.CacheEntry method value() public io.mpreg.api.Value
io.mpreg.api.cache.CacheKey extends java.lang.Object
io.mpreg.api.cache.CacheKey is public final class
io.mpreg.api.cache.CacheKey method bounded(java.lang.String) public static java.lang.String
io.mpreg.api.cache.CacheKey method of(java.lang.Object[]) varargs public static java.lang.String
io.mpreg.api.cache.CacheKey method segment(java.lang.Object) public static java.lang.String
io.mpreg.api.cache.CacheKey method text(java.lang.Object) public static java.lang.String
io.mpreg.api.cache.CacheLoader is extensible
io.mpreg.api.cache.CacheLoader is public abstract interface<T>
io.mpreg.api.cache.CacheLoader method load(java.lang.String) throws (java.lang.Exception) public T
io.mpreg.api.cache.CacheLoader requires load(java.lang.String)
io.mpreg.api.cache.CacheStats constructor (long, long, double, long, long, long, double, long, long, long) public
io.mpreg.api.cache.CacheStats extends java.lang.Record
io.mpreg.api.cache.CacheStats is public final record
io.mpreg.api.cache.CacheStats method averageLoadMs() public double
io.mpreg.api.cache.CacheStats method bytes() public long
io.mpreg.api.cache.CacheStats method equals(java.lang.Object) public boolean
io.mpreg.api.cache.CacheStats method evictions() public long
io.mpreg.api.cache.CacheStats method expirations() public long
io.mpreg.api.cache.CacheStats method hashCode() public int
io.mpreg.api.cache.CacheStats method hitRate() public double
io.mpreg.api.cache.CacheStats method hits() public long
io.mpreg.api.cache.CacheStats method invalidations() public long
io.mpreg.api.cache.CacheStats method loads() public long
io.mpreg.api.cache.CacheStats method misses() public long
io.mpreg.api.cache.CacheStats method size() public long
io.mpreg.api.cache.CacheStats method toString() public java.lang.String
io.mpreg.api.cache.EntryMetadata constructor (long, java.time.Instant, long, java.util.Optional<java.time.Duration>, java.util.Set<java.lang.String>, java.time.Duration) public
io.mpreg.api.cache.EntryMetadata extends java.lang.Record
io.mpreg.api.cache.EntryMetadata is public final record
io.mpreg.api.cache.EntryMetadata method cost() public java.time.Duration
io.mpreg.api.cache.EntryMetadata method createdAt() public java.time.Instant
io.mpreg.api.cache.EntryMetadata method equals(java.lang.Object) public boolean
io.mpreg.api.cache.EntryMetadata method hashCode() public int
io.mpreg.api.cache.EntryMetadata method hits() public long
io.mpreg.api.cache.EntryMetadata method tags() public java.util.Set<java.lang.String>
io.mpreg.api.cache.EntryMetadata method timeLeft() public java.util.Optional<java.time.Duration>
io.mpreg.api.cache.EntryMetadata method toString() public java.lang.String
io.mpreg.api.cache.EntryMetadata method version() public long
io.mpreg.api.cache.MpregCache is extensible
io.mpreg.api.cache.MpregCache is public abstract interface<K,V>
io.mpreg.api.cache.MpregCache method clear() public long
io.mpreg.api.cache.MpregCache method containsKey(K) public boolean
io.mpreg.api.cache.MpregCache method get(K) public java.util.Optional<V>
io.mpreg.api.cache.MpregCache method getAll(java.util.Collection<? extends K>) public java.util.Map<K, V>
io.mpreg.api.cache.MpregCache method getOrLoad(K, io.mpreg.api.cache.MpregCache$Loader<? super K, ? extends V>) public V
io.mpreg.api.cache.MpregCache method getOrLoad(K, io.mpreg.api.cache.MpregCache$Loader<? super K, ? extends V>, io.mpreg.api.cache.PutOptions) public V
io.mpreg.api.cache.MpregCache method invalidate(K) public int
io.mpreg.api.cache.MpregCache method invalidatePattern(java.lang.String) public int
io.mpreg.api.cache.MpregCache method invalidateTag(java.lang.String) public int
io.mpreg.api.cache.MpregCache method of(io.mpreg.api.cache.CacheClient, java.lang.Class<V>) public static io.mpreg.api.cache.MpregCache<K, V>
io.mpreg.api.cache.MpregCache method of(io.mpreg.api.cache.CacheClient, java.lang.reflect.Type) public static io.mpreg.api.cache.MpregCache<K, V>
io.mpreg.api.cache.MpregCache method put(K, V) public io.mpreg.api.cache.PutReceipt
io.mpreg.api.cache.MpregCache method put(K, V, io.mpreg.api.cache.PutOptions) public io.mpreg.api.cache.PutReceipt
io.mpreg.api.cache.MpregCache method putAll(java.util.Map<? extends K, ? extends V>) public void
io.mpreg.api.cache.MpregCache method putIfAbsent(K, V) public boolean
io.mpreg.api.cache.MpregCache method region() public io.mpreg.api.cache.CacheClient
io.mpreg.api.cache.MpregCache method remove(K) public boolean
io.mpreg.api.cache.MpregCache method stats() public io.mpreg.api.cache.CacheStats
io.mpreg.api.cache.MpregCache method warm(java.util.Collection<? extends K>, io.mpreg.api.cache.MpregCache$Loader<? super K, ? extends V>, io.mpreg.api.cache.WarmOptions) public java.util.concurrent.CompletionStage<io.mpreg.api.cache.WarmUp>
io.mpreg.api.cache.MpregCache requires clear()
io.mpreg.api.cache.MpregCache requires containsKey(java.lang.Object)
io.mpreg.api.cache.MpregCache requires get(java.lang.Object)
io.mpreg.api.cache.MpregCache requires getAll(java.util.Collection)
io.mpreg.api.cache.MpregCache requires getOrLoad(java.lang.Object, io.mpreg.api.cache.MpregCache$Loader, io.mpreg.api.cache.PutOptions)
io.mpreg.api.cache.MpregCache requires invalidate(java.lang.Object)
io.mpreg.api.cache.MpregCache requires invalidatePattern(java.lang.String)
io.mpreg.api.cache.MpregCache requires invalidateTag(java.lang.String)
io.mpreg.api.cache.MpregCache requires put(java.lang.Object, java.lang.Object, io.mpreg.api.cache.PutOptions)
io.mpreg.api.cache.MpregCache requires putAll(java.util.Map)
io.mpreg.api.cache.MpregCache requires putIfAbsent(java.lang.Object, java.lang.Object)
io.mpreg.api.cache.MpregCache requires region()
io.mpreg.api.cache.MpregCache requires remove(java.lang.Object)
io.mpreg.api.cache.MpregCache requires stats()
io.mpreg.api.cache.MpregCache requires warm(java.util.Collection, io.mpreg.api.cache.MpregCache$Loader, io.mpreg.api.cache.WarmOptions)
io.mpreg.api.cache.MpregCache$Loader is extensible
io.mpreg.api.cache.MpregCache$Loader is public abstract static interface<K,V>
io.mpreg.api.cache.MpregCache$Loader method load(K) throws (java.lang.Exception) public V
io.mpreg.api.cache.MpregCache$Loader requires load(java.lang.Object)
io.mpreg.api.cache.MpregCached extends java.lang.annotation.Annotation
io.mpreg.api.cache.MpregCached has @java.lang.annotation.Documented()
io.mpreg.api.cache.MpregCached has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.cache.MpregCached has @java.lang.annotation.Target({METHOD})
io.mpreg.api.cache.MpregCached is extensible
io.mpreg.api.cache.MpregCached is public abstract @interface
io.mpreg.api.cache.MpregCached method cacheNull() public boolean default [true]
io.mpreg.api.cache.MpregCached method dependsOn() public java.lang.String[] default [[]]
io.mpreg.api.cache.MpregCached method key() public java.lang.String default []
io.mpreg.api.cache.MpregCached method region() public java.lang.String
io.mpreg.api.cache.MpregCached method tags() public java.lang.String[] default [[]]
io.mpreg.api.cache.MpregCached method ttl() public java.lang.String default []
io.mpreg.api.cache.MpregCached requires region()
io.mpreg.api.cache.MpregInvalidate extends java.lang.annotation.Annotation
io.mpreg.api.cache.MpregInvalidate has @java.lang.annotation.Documented()
io.mpreg.api.cache.MpregInvalidate has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.cache.MpregInvalidate has @java.lang.annotation.Target({METHOD})
io.mpreg.api.cache.MpregInvalidate is extensible
io.mpreg.api.cache.MpregInvalidate is public abstract @interface
io.mpreg.api.cache.MpregInvalidate method all() public boolean default [false]
io.mpreg.api.cache.MpregInvalidate method key() public java.lang.String[] default [[]]
io.mpreg.api.cache.MpregInvalidate method pattern() public java.lang.String[] default [[]]
io.mpreg.api.cache.MpregInvalidate method region() public java.lang.String
io.mpreg.api.cache.MpregInvalidate method tag() public java.lang.String[] default [[]]
io.mpreg.api.cache.MpregInvalidate requires region()
io.mpreg.api.cache.PeerWarmUp constructor (java.util.Optional<java.lang.String>, long, long) public
io.mpreg.api.cache.PeerWarmUp extends java.lang.Record
io.mpreg.api.cache.PeerWarmUp is public final record
io.mpreg.api.cache.PeerWarmUp method entries() public long
io.mpreg.api.cache.PeerWarmUp method equals(java.lang.Object) public boolean
io.mpreg.api.cache.PeerWarmUp method fetched() public long
io.mpreg.api.cache.PeerWarmUp method hashCode() public int
io.mpreg.api.cache.PeerWarmUp method peer() public java.util.Optional<java.lang.String>
io.mpreg.api.cache.PeerWarmUp method toString() public java.lang.String
io.mpreg.api.cache.PutOptions constructor (java.util.Optional<java.time.Duration>, java.util.Set<java.lang.String>, java.util.Set<java.lang.String>, java.time.Duration, boolean) public
io.mpreg.api.cache.PutOptions constructor (java.util.Optional<java.time.Duration>, java.util.Set<java.lang.String>, java.util.Set<java.lang.String>, java.time.Duration, boolean, java.util.OptionalInt, double) public
io.mpreg.api.cache.PutOptions extends java.lang.Record
io.mpreg.api.cache.PutOptions field NONE public static final io.mpreg.api.cache.PutOptions
io.mpreg.api.cache.PutOptions is public final record
io.mpreg.api.cache.PutOptions method cost() public java.time.Duration
io.mpreg.api.cache.PutOptions method cost(java.time.Duration) public io.mpreg.api.cache.PutOptions
io.mpreg.api.cache.PutOptions method dependsOn() public java.util.Set<java.lang.String>
io.mpreg.api.cache.PutOptions method dependsOn(java.lang.String[]) varargs public io.mpreg.api.cache.PutOptions
io.mpreg.api.cache.PutOptions method equals(java.lang.Object) public boolean
io.mpreg.api.cache.PutOptions method hashCode() public int
io.mpreg.api.cache.PutOptions method ifAbsent() public boolean
io.mpreg.api.cache.PutOptions method ifAbsent(boolean) public io.mpreg.api.cache.PutOptions
io.mpreg.api.cache.PutOptions method quality() public double
io.mpreg.api.cache.PutOptions method quality(double) public io.mpreg.api.cache.PutOptions
io.mpreg.api.cache.PutOptions method tags() public java.util.Set<java.lang.String>
io.mpreg.api.cache.PutOptions method tags(java.lang.String[]) varargs public io.mpreg.api.cache.PutOptions
io.mpreg.api.cache.PutOptions method timeToLive() public java.util.Optional<java.time.Duration>
io.mpreg.api.cache.PutOptions method timeToLive(java.time.Duration) public io.mpreg.api.cache.PutOptions
io.mpreg.api.cache.PutOptions method toString() public java.lang.String
io.mpreg.api.cache.PutOptions method weight() public java.util.OptionalInt
io.mpreg.api.cache.PutOptions method weight(int) public io.mpreg.api.cache.PutOptions
io.mpreg.api.cache.PutReceipt constructor (boolean, long) public
io.mpreg.api.cache.PutReceipt extends java.lang.Record
io.mpreg.api.cache.PutReceipt is public final record
io.mpreg.api.cache.PutReceipt method equals(java.lang.Object) public boolean
io.mpreg.api.cache.PutReceipt method hashCode() public int
io.mpreg.api.cache.PutReceipt method stored() public boolean
io.mpreg.api.cache.PutReceipt method toString() public java.lang.String
io.mpreg.api.cache.PutReceipt method version() public long
io.mpreg.api.cache.Region extends java.lang.annotation.Annotation
io.mpreg.api.cache.Region has @java.lang.annotation.Documented()
io.mpreg.api.cache.Region has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.cache.Region has @java.lang.annotation.Target({FIELD, METHOD, PARAMETER})
io.mpreg.api.cache.Region is extensible
io.mpreg.api.cache.Region is public abstract @interface
io.mpreg.api.cache.Region method value() public java.lang.String
io.mpreg.api.cache.Region requires value()
io.mpreg.api.cache.RegionSpec constructor (io.mpreg.api.cache.RegionSpec$Mode, io.mpreg.api.cache.RegionSpec$Policy, java.util.OptionalLong, java.util.OptionalLong, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>) public
io.mpreg.api.cache.RegionSpec constructor (io.mpreg.api.cache.RegionSpec$Mode, io.mpreg.api.cache.RegionSpec$Policy, java.util.OptionalLong, java.util.OptionalLong, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>, io.mpreg.api.cache.RegionSpec$Conflict, java.util.Optional<java.time.Duration>) public
io.mpreg.api.cache.RegionSpec extends java.lang.Record
io.mpreg.api.cache.RegionSpec is public final record
io.mpreg.api.cache.RegionSpec method conflict() public io.mpreg.api.cache.RegionSpec$Conflict
io.mpreg.api.cache.RegionSpec method conflict(io.mpreg.api.cache.RegionSpec$Conflict) public io.mpreg.api.cache.RegionSpec
io.mpreg.api.cache.RegionSpec method defaults() public static io.mpreg.api.cache.RegionSpec
io.mpreg.api.cache.RegionSpec method equals(java.lang.Object) public boolean
io.mpreg.api.cache.RegionSpec method hashCode() public int
io.mpreg.api.cache.RegionSpec method maxBytes() public java.util.OptionalLong
io.mpreg.api.cache.RegionSpec method maxBytes(long) public io.mpreg.api.cache.RegionSpec
io.mpreg.api.cache.RegionSpec method maxEntries() public java.util.OptionalLong
io.mpreg.api.cache.RegionSpec method maxEntries(long) public io.mpreg.api.cache.RegionSpec
io.mpreg.api.cache.RegionSpec method maxIdle() public java.util.Optional<java.time.Duration>
io.mpreg.api.cache.RegionSpec method maxIdle(java.time.Duration) public io.mpreg.api.cache.RegionSpec
io.mpreg.api.cache.RegionSpec method mode() public io.mpreg.api.cache.RegionSpec$Mode
io.mpreg.api.cache.RegionSpec method mode(io.mpreg.api.cache.RegionSpec$Mode) public io.mpreg.api.cache.RegionSpec
io.mpreg.api.cache.RegionSpec method policy() public io.mpreg.api.cache.RegionSpec$Policy
io.mpreg.api.cache.RegionSpec method policy(io.mpreg.api.cache.RegionSpec$Policy) public io.mpreg.api.cache.RegionSpec
io.mpreg.api.cache.RegionSpec method refreshAfter() public java.util.Optional<java.time.Duration>
io.mpreg.api.cache.RegionSpec method refreshAfter(java.time.Duration) public io.mpreg.api.cache.RegionSpec
io.mpreg.api.cache.RegionSpec method timeToLive() public java.util.Optional<java.time.Duration>
io.mpreg.api.cache.RegionSpec method timeToLive(java.time.Duration) public io.mpreg.api.cache.RegionSpec
io.mpreg.api.cache.RegionSpec method toString() public java.lang.String
io.mpreg.api.cache.RegionSpec$Conflict extends java.lang.Enum<io.mpreg.api.cache.RegionSpec$Conflict>
io.mpreg.api.cache.RegionSpec$Conflict field HIGHEST_QUALITY public static final io.mpreg.api.cache.RegionSpec$Conflict
io.mpreg.api.cache.RegionSpec$Conflict field LAST_WRITER_WINS public static final io.mpreg.api.cache.RegionSpec$Conflict
io.mpreg.api.cache.RegionSpec$Conflict field MANUAL public static final io.mpreg.api.cache.RegionSpec$Conflict
io.mpreg.api.cache.RegionSpec$Conflict field VECTOR_CLOCK public static final io.mpreg.api.cache.RegionSpec$Conflict
io.mpreg.api.cache.RegionSpec$Conflict is enum
io.mpreg.api.cache.RegionSpec$Conflict method valueOf(java.lang.String) public static io.mpreg.api.cache.RegionSpec$Conflict
io.mpreg.api.cache.RegionSpec$Conflict method values() public static io.mpreg.api.cache.RegionSpec$Conflict[]
io.mpreg.api.cache.RegionSpec$Mode extends java.lang.Enum<io.mpreg.api.cache.RegionSpec$Mode>
io.mpreg.api.cache.RegionSpec$Mode field INVALIDATION public static final io.mpreg.api.cache.RegionSpec$Mode
io.mpreg.api.cache.RegionSpec$Mode field LOCAL public static final io.mpreg.api.cache.RegionSpec$Mode
io.mpreg.api.cache.RegionSpec$Mode field REPLICATED public static final io.mpreg.api.cache.RegionSpec$Mode
io.mpreg.api.cache.RegionSpec$Mode is enum
io.mpreg.api.cache.RegionSpec$Mode method valueOf(java.lang.String) public static io.mpreg.api.cache.RegionSpec$Mode
io.mpreg.api.cache.RegionSpec$Mode method values() public static io.mpreg.api.cache.RegionSpec$Mode[]
io.mpreg.api.cache.RegionSpec$Policy extends java.lang.Enum<io.mpreg.api.cache.RegionSpec$Policy>
io.mpreg.api.cache.RegionSpec$Policy field COST_BASED public static final io.mpreg.api.cache.RegionSpec$Policy
io.mpreg.api.cache.RegionSpec$Policy field DEPENDENCY_AWARE public static final io.mpreg.api.cache.RegionSpec$Policy
io.mpreg.api.cache.RegionSpec$Policy field LFU public static final io.mpreg.api.cache.RegionSpec$Policy
io.mpreg.api.cache.RegionSpec$Policy field LRU public static final io.mpreg.api.cache.RegionSpec$Policy
io.mpreg.api.cache.RegionSpec$Policy field S4LRU public static final io.mpreg.api.cache.RegionSpec$Policy
io.mpreg.api.cache.RegionSpec$Policy field TTL public static final io.mpreg.api.cache.RegionSpec$Policy
io.mpreg.api.cache.RegionSpec$Policy field W_TINY_LFU public static final io.mpreg.api.cache.RegionSpec$Policy
io.mpreg.api.cache.RegionSpec$Policy is enum
io.mpreg.api.cache.RegionSpec$Policy method valueOf(java.lang.String) public static io.mpreg.api.cache.RegionSpec$Policy
io.mpreg.api.cache.RegionSpec$Policy method values() public static io.mpreg.api.cache.RegionSpec$Policy[]
io.mpreg.api.cache.ScanPage constructor (java.util.List<java.lang.String>, java.util.Optional<java.lang.String>) public
io.mpreg.api.cache.ScanPage extends java.lang.Record
io.mpreg.api.cache.ScanPage is public final record
io.mpreg.api.cache.ScanPage method cursor() public java.util.Optional<java.lang.String>
io.mpreg.api.cache.ScanPage method equals(java.lang.Object) public boolean
io.mpreg.api.cache.ScanPage method hashCode() public int
io.mpreg.api.cache.ScanPage method keys() public java.util.List<java.lang.String>
io.mpreg.api.cache.ScanPage method toString() public java.lang.String
io.mpreg.api.cache.StructureResult constructor (io.mpreg.api.Value, long) public
io.mpreg.api.cache.StructureResult extends java.lang.Record
io.mpreg.api.cache.StructureResult is public final record
io.mpreg.api.cache.StructureResult method equals(java.lang.Object) public boolean
io.mpreg.api.cache.StructureResult method hashCode() public int
io.mpreg.api.cache.StructureResult method result() public io.mpreg.api.Value
io.mpreg.api.cache.StructureResult method size() public long
io.mpreg.api.cache.StructureResult method toString() public java.lang.String
io.mpreg.api.cache.StructureType extends java.lang.Enum<io.mpreg.api.cache.StructureType>
io.mpreg.api.cache.StructureType field COUNTER public static final io.mpreg.api.cache.StructureType
io.mpreg.api.cache.StructureType field LIST public static final io.mpreg.api.cache.StructureType
io.mpreg.api.cache.StructureType field MAP public static final io.mpreg.api.cache.StructureType
io.mpreg.api.cache.StructureType field QUEUE public static final io.mpreg.api.cache.StructureType
io.mpreg.api.cache.StructureType field SET public static final io.mpreg.api.cache.StructureType
io.mpreg.api.cache.StructureType field SORTED_SET public static final io.mpreg.api.cache.StructureType
io.mpreg.api.cache.StructureType field STACK public static final io.mpreg.api.cache.StructureType
io.mpreg.api.cache.StructureType is enum
io.mpreg.api.cache.StructureType method valueOf(java.lang.String) public static io.mpreg.api.cache.StructureType
io.mpreg.api.cache.StructureType method values() public static io.mpreg.api.cache.StructureType[]
io.mpreg.api.cache.WarmOptions constructor (int, io.mpreg.api.cache.PutOptions, java.util.function.Consumer<io.mpreg.api.cache.WarmUp>, java.util.Optional<java.util.concurrent.Executor>) public
io.mpreg.api.cache.WarmOptions extends java.lang.Record
io.mpreg.api.cache.WarmOptions field DEFAULT public static final io.mpreg.api.cache.WarmOptions
io.mpreg.api.cache.WarmOptions is public final record
io.mpreg.api.cache.WarmOptions method equals(java.lang.Object) public boolean
io.mpreg.api.cache.WarmOptions method executor() public java.util.Optional<java.util.concurrent.Executor>
io.mpreg.api.cache.WarmOptions method executor(java.util.concurrent.Executor) public io.mpreg.api.cache.WarmOptions
io.mpreg.api.cache.WarmOptions method hashCode() public int
io.mpreg.api.cache.WarmOptions method onProgress(java.util.function.Consumer<io.mpreg.api.cache.WarmUp>) public io.mpreg.api.cache.WarmOptions
io.mpreg.api.cache.WarmOptions method parallelism() public int
io.mpreg.api.cache.WarmOptions method parallelism(int) public io.mpreg.api.cache.WarmOptions
io.mpreg.api.cache.WarmOptions method progress() public java.util.function.Consumer<io.mpreg.api.cache.WarmUp>
io.mpreg.api.cache.WarmOptions method put() public io.mpreg.api.cache.PutOptions
io.mpreg.api.cache.WarmOptions method put(io.mpreg.api.cache.PutOptions) public io.mpreg.api.cache.WarmOptions
io.mpreg.api.cache.WarmOptions method toString() public java.lang.String
io.mpreg.api.cache.WarmOptions method unlessGiven(java.util.concurrent.Executor) public io.mpreg.api.cache.WarmOptions
io.mpreg.api.cache.WarmUp constructor (int, int, int, java.util.Map<java.lang.String, io.mpreg.api.MpregException>) public
io.mpreg.api.cache.WarmUp extends java.lang.Record
io.mpreg.api.cache.WarmUp is public final record
io.mpreg.api.cache.WarmUp method done() public int
io.mpreg.api.cache.WarmUp method equals(java.lang.Object) public boolean
io.mpreg.api.cache.WarmUp method failures() public java.util.Map<java.lang.String, io.mpreg.api.MpregException>
io.mpreg.api.cache.WarmUp method hashCode() public int
io.mpreg.api.cache.WarmUp method keys() public int
io.mpreg.api.cache.WarmUp method loaded() public int
io.mpreg.api.cache.WarmUp method present() public int
io.mpreg.api.cache.WarmUp method toString() public java.lang.String
io.mpreg.api.cdi.CachedInterceptor extends java.lang.Object
io.mpreg.api.cdi.CachedInterceptor is extensible
io.mpreg.api.cdi.CachedInterceptor is public class
io.mpreg.api.cdi.InvalidateInterceptor extends java.lang.Object
io.mpreg.api.cdi.InvalidateInterceptor is extensible
io.mpreg.api.cdi.InvalidateInterceptor is public class
io.mpreg.api.cdi.Literals extends java.lang.Object
io.mpreg.api.cdi.Literals is public final class
io.mpreg.api.cdi.Literals method cached(java.lang.String, java.lang.String) public static io.mpreg.api.cache.MpregCached
io.mpreg.api.cdi.Literals method consumer(java.lang.String, java.lang.String, int) public static io.mpreg.api.queue.MpregConsumer
io.mpreg.api.cdi.Literals method function(java.lang.String) public static io.mpreg.api.rpc.MpregFunction
io.mpreg.api.cdi.Literals method invalidate(java.lang.String, java.lang.String[]) varargs public static io.mpreg.api.cache.MpregInvalidate
io.mpreg.api.cdi.Literals method onTopic(java.lang.String) public static io.mpreg.api.topic.OnTopic
io.mpreg.api.cdi.Literals method region(java.lang.String) public static io.mpreg.api.cache.Region
io.mpreg.api.cdi.Literals method service(java.lang.String) public static io.mpreg.api.rpc.MpregService
io.mpreg.api.cdi.Literals method subscribe(java.lang.String[]) varargs public static io.mpreg.api.topic.MpregSubscribe
io.mpreg.api.cdi.MpregExtension constructor () public
io.mpreg.api.cdi.MpregExtension extends jakarta.enterprise.inject.spi.Extension
io.mpreg.api.cdi.MpregExtension extends java.lang.Object
io.mpreg.api.cdi.MpregExtension is extensible
io.mpreg.api.cdi.MpregExtension is public class
io.mpreg.api.cdi.RegionProducer extends java.lang.Object
io.mpreg.api.cdi.RegionProducer is extensible
io.mpreg.api.cdi.RegionProducer is public class
io.mpreg.api.codec.ApplicationCodec extends io.mpreg.api.codec.ValueCodec
io.mpreg.api.codec.ApplicationCodec extends java.lang.AutoCloseable
io.mpreg.api.codec.ApplicationCodec is extensible
io.mpreg.api.codec.ApplicationCodec is public abstract interface
io.mpreg.api.codec.ApplicationCodec method close() public void
io.mpreg.api.codec.ApplicationCodec requires close()
io.mpreg.api.codec.ApplicationCodec$Unbound constructor (io.mpreg.api.codec.ValueCodec) public
io.mpreg.api.codec.ApplicationCodec$Unbound extends io.mpreg.api.codec.ApplicationCodec
io.mpreg.api.codec.ApplicationCodec$Unbound extends java.lang.Record
io.mpreg.api.codec.ApplicationCodec$Unbound is public static final record
io.mpreg.api.codec.ApplicationCodec$Unbound method close() public void
io.mpreg.api.codec.ApplicationCodec$Unbound method codec() public io.mpreg.api.codec.ValueCodec
io.mpreg.api.codec.ApplicationCodec$Unbound method decode(io.mpreg.api.Payload, java.lang.reflect.Type) public T
io.mpreg.api.codec.ApplicationCodec$Unbound method encode(java.lang.Object) public io.mpreg.api.Payload
io.mpreg.api.codec.ApplicationCodec$Unbound method equals(java.lang.Object) public boolean
io.mpreg.api.codec.ApplicationCodec$Unbound method hashCode() public int
io.mpreg.api.codec.ApplicationCodec$Unbound method toString() public java.lang.String
io.mpreg.api.codec.Codecs extends java.lang.Object
io.mpreg.api.codec.Codecs is public final class
io.mpreg.api.codec.Codecs method plain() public static io.mpreg.api.codec.ValueCodec
io.mpreg.api.codec.Codecs method standard(java.lang.ClassLoader) public static io.mpreg.api.codec.ApplicationCodec
io.mpreg.api.codec.JsonCodec constructor () protected
io.mpreg.api.codec.JsonCodec extends io.mpreg.api.codec.ValueCodec
io.mpreg.api.codec.JsonCodec extends java.lang.Object
io.mpreg.api.codec.JsonCodec is extensible
io.mpreg.api.codec.JsonCodec is public abstract class
io.mpreg.api.codec.JsonCodec method decode(io.mpreg.api.Payload, java.lang.reflect.Type) public T
io.mpreg.api.codec.JsonCodec method encode(java.lang.Object) public io.mpreg.api.Payload
io.mpreg.api.codec.JsonCodec method read(byte[], java.lang.reflect.Type) protected java.lang.Object
io.mpreg.api.codec.JsonCodec method tree(byte[], java.lang.reflect.Type) protected static java.lang.Object
io.mpreg.api.codec.JsonCodec method unreadable(java.lang.reflect.Type, byte[], java.lang.Throwable) protected static io.mpreg.api.MpregException
io.mpreg.api.codec.JsonCodec method unwritable(java.lang.Class<?>, java.lang.Throwable) protected static io.mpreg.api.MpregException
io.mpreg.api.codec.JsonCodec method write(java.lang.Object) protected byte[]
io.mpreg.api.codec.JsonCodec requires read(byte[], java.lang.reflect.Type)
io.mpreg.api.codec.JsonCodec requires write(java.lang.Object)
io.mpreg.api.codec.ValueCodec is extensible
io.mpreg.api.codec.ValueCodec is public abstract interface
io.mpreg.api.codec.ValueCodec method decode(io.mpreg.api.Payload, java.lang.reflect.Type) public T
io.mpreg.api.codec.ValueCodec method encode(java.lang.Object) public io.mpreg.api.Payload
io.mpreg.api.codec.ValueCodec requires decode(io.mpreg.api.Payload, java.lang.reflect.Type)
io.mpreg.api.codec.ValueCodec requires encode(java.lang.Object)
io.mpreg.api.codec.jsonb.JsonbCodec constructor () public
io.mpreg.api.codec.jsonb.JsonbCodec extends io.mpreg.api.codec.ApplicationCodec
io.mpreg.api.codec.jsonb.JsonbCodec extends io.mpreg.api.codec.JsonCodec
io.mpreg.api.codec.jsonb.JsonbCodec is public final class
io.mpreg.api.codec.jsonb.JsonbCodec method close() public void
io.mpreg.api.codec.jsonb.JsonbCodec method read(byte[], java.lang.reflect.Type) protected java.lang.Object
io.mpreg.api.codec.jsonb.JsonbCodec method toString() public java.lang.String
io.mpreg.api.codec.jsonb.JsonbCodec method write(java.lang.Object) protected byte[]
io.mpreg.api.codec.jsonb.RefSerializer constructor () public
io.mpreg.api.codec.jsonb.RefSerializer extends jakarta.json.bind.serializer.JsonbSerializer<io.mpreg.api.rpc.Ref>
io.mpreg.api.codec.jsonb.RefSerializer extends java.lang.Object
io.mpreg.api.codec.jsonb.RefSerializer is public final class
io.mpreg.api.codec.jsonb.RefSerializer method serialize(io.mpreg.api.rpc.Ref, jakarta.json.stream.JsonGenerator, jakarta.json.bind.serializer.SerializationContext) public void
io.mpreg.api.monitor.HealthReport constructor (io.mpreg.api.monitor.HealthStatus, double, java.util.Map<io.mpreg.api.MpregSystem, io.mpreg.api.monitor.HealthReport$SystemHealth>, java.util.Map<io.mpreg.api.monitor.HealthStatus, java.lang.Integer>) public
io.mpreg.api.monitor.HealthReport extends java.lang.Record
io.mpreg.api.monitor.HealthReport is public final record
io.mpreg.api.monitor.HealthReport method counts() public java.util.Map<io.mpreg.api.monitor.HealthStatus, java.lang.Integer>
io.mpreg.api.monitor.HealthReport method equals(java.lang.Object) public boolean
io.mpreg.api.monitor.HealthReport method hashCode() public int
io.mpreg.api.monitor.HealthReport method score() public double
io.mpreg.api.monitor.HealthReport method status() public io.mpreg.api.monitor.HealthStatus
io.mpreg.api.monitor.HealthReport method systems() public java.util.Map<io.mpreg.api.MpregSystem, io.mpreg.api.monitor.HealthReport$SystemHealth>
io.mpreg.api.monitor.HealthReport method toString() public java.lang.String
io.mpreg.api.monitor.HealthReport$SystemHealth constructor (io.mpreg.api.monitor.HealthStatus, double, long, double, double) public
io.mpreg.api.monitor.HealthReport$SystemHealth extends java.lang.Record
io.mpreg.api.monitor.HealthReport$SystemHealth is public static final record
io.mpreg.api.monitor.HealthReport$SystemHealth method equals(java.lang.Object) public boolean
io.mpreg.api.monitor.HealthReport$SystemHealth method errorRate() public double
io.mpreg.api.monitor.HealthReport$SystemHealth method hashCode() public int
io.mpreg.api.monitor.HealthReport$SystemHealth method operations() public long
io.mpreg.api.monitor.HealthReport$SystemHealth method p95Ms() public double
io.mpreg.api.monitor.HealthReport$SystemHealth method score() public double
io.mpreg.api.monitor.HealthReport$SystemHealth method status() public io.mpreg.api.monitor.HealthStatus
io.mpreg.api.monitor.HealthReport$SystemHealth method toString() public java.lang.String
io.mpreg.api.monitor.HealthStatus extends java.lang.Enum<io.mpreg.api.monitor.HealthStatus>
io.mpreg.api.monitor.HealthStatus field CRITICAL public static final io.mpreg.api.monitor.HealthStatus
io.mpreg.api.monitor.HealthStatus field DEGRADED public static final io.mpreg.api.monitor.HealthStatus
io.mpreg.api.monitor.HealthStatus field HEALTHY public static final io.mpreg.api.monitor.HealthStatus
io.mpreg.api.monitor.HealthStatus field UNAVAILABLE public static final io.mpreg.api.monitor.HealthStatus
io.mpreg.api.monitor.HealthStatus is enum
io.mpreg.api.monitor.HealthStatus method valueOf(java.lang.String) public static io.mpreg.api.monitor.HealthStatus
io.mpreg.api.monitor.HealthStatus method values() public static io.mpreg.api.monitor.HealthStatus[]
io.mpreg.api.monitor.MonitorClient is extensible
io.mpreg.api.monitor.MonitorClient is public abstract interface
io.mpreg.api.monitor.MonitorClient method health() public io.mpreg.api.monitor.HealthReport
io.mpreg.api.monitor.MonitorClient method metrics() public java.util.Map<java.lang.String, java.lang.Object>
io.mpreg.api.monitor.MonitorClient method timelineOf(java.lang.String) public java.util.List<io.mpreg.api.monitor.MonitorEvent>
io.mpreg.api.monitor.MonitorClient method timelineOfCorrelation(java.lang.String) public java.util.List<io.mpreg.api.monitor.MonitorEvent>
io.mpreg.api.monitor.MonitorClient method timelineOfMessage(io.mpreg.api.Ulid) public java.util.List<io.mpreg.api.monitor.MonitorEvent>
io.mpreg.api.monitor.MonitorClient requires health()
io.mpreg.api.monitor.MonitorClient requires metrics()
io.mpreg.api.monitor.MonitorClient requires timelineOf(java.lang.String)
io.mpreg.api.monitor.MonitorClient requires timelineOfCorrelation(java.lang.String)
io.mpreg.api.monitor.MonitorClient requires timelineOfMessage(io.mpreg.api.Ulid)
io.mpreg.api.monitor.MonitorEvent constructor (java.lang.String, java.lang.String, java.lang.String, io.mpreg.api.MpregSystem, java.util.Optional<io.mpreg.api.MpregSystem>, java.util.Optional<java.lang.String>, java.lang.String, java.lang.String, java.time.Instant, double, boolean, java.util.Map<java.lang.String, java.lang.String>) public
io.mpreg.api.monitor.MonitorEvent extends java.lang.Record
io.mpreg.api.monitor.MonitorEvent is public final record
io.mpreg.api.monitor.MonitorEvent method cluster() public java.lang.String
io.mpreg.api.monitor.MonitorEvent method correlationId() public java.lang.String
io.mpreg.api.monitor.MonitorEvent method details() public java.util.Map<java.lang.String, java.lang.String>
io.mpreg.api.monitor.MonitorEvent method equals(java.lang.Object) public boolean
io.mpreg.api.monitor.MonitorEvent method hashCode() public int
io.mpreg.api.monitor.MonitorEvent method latencyMs() public double
io.mpreg.api.monitor.MonitorEvent method node() public java.lang.String
io.mpreg.api.monitor.MonitorEvent method success() public boolean
io.mpreg.api.monitor.MonitorEvent method system() public io.mpreg.api.MpregSystem
io.mpreg.api.monitor.MonitorEvent method target() public java.util.Optional<io.mpreg.api.MpregSystem>
io.mpreg.api.monitor.MonitorEvent method timestamp() public java.time.Instant
io.mpreg.api.monitor.MonitorEvent method toString() public java.lang.String
io.mpreg.api.monitor.MonitorEvent method topic() public java.util.Optional<java.lang.String>
io.mpreg.api.monitor.MonitorEvent method trackingId() public java.lang.String
io.mpreg.api.monitor.MonitorEvent method type() public java.lang.String
io.mpreg.api.queue.Consumer extends io.mpreg.api.Registration
io.mpreg.api.queue.Consumer is extensible
io.mpreg.api.queue.Consumer is public abstract interface
io.mpreg.api.queue.Consumer method queue() public java.lang.String
io.mpreg.api.queue.Consumer method request(int) public void
io.mpreg.api.queue.Consumer requires queue()
io.mpreg.api.queue.Consumer requires request(int)
io.mpreg.api.queue.ConsumerSpec constructor (java.lang.String, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, int, boolean) public
io.mpreg.api.queue.ConsumerSpec constructor (java.lang.String, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, int, boolean, boolean) public
io.mpreg.api.queue.ConsumerSpec extends java.lang.Record
io.mpreg.api.queue.ConsumerSpec is public final record
io.mpreg.api.queue.ConsumerSpec method autoAck() public boolean
io.mpreg.api.queue.ConsumerSpec method autoAck(boolean) public io.mpreg.api.queue.ConsumerSpec
io.mpreg.api.queue.ConsumerSpec method equals(java.lang.Object) public boolean
io.mpreg.api.queue.ConsumerSpec method exclusive() public boolean
io.mpreg.api.queue.ConsumerSpec method exclusive(boolean) public io.mpreg.api.queue.ConsumerSpec
io.mpreg.api.queue.ConsumerSpec method group() public java.util.Optional<java.lang.String>
io.mpreg.api.queue.ConsumerSpec method group(java.lang.String) public io.mpreg.api.queue.ConsumerSpec
io.mpreg.api.queue.ConsumerSpec method hashCode() public int
io.mpreg.api.queue.ConsumerSpec method id() public java.util.Optional<java.lang.String>
io.mpreg.api.queue.ConsumerSpec method id(java.lang.String) public io.mpreg.api.queue.ConsumerSpec
io.mpreg.api.queue.ConsumerSpec method of(java.lang.String) public static io.mpreg.api.queue.ConsumerSpec
io.mpreg.api.queue.ConsumerSpec method prefetch() public int
io.mpreg.api.queue.ConsumerSpec method prefetch(int) public io.mpreg.api.queue.ConsumerSpec
io.mpreg.api.queue.ConsumerSpec method queue() public java.lang.String
io.mpreg.api.queue.ConsumerSpec method toString() public java.lang.String
io.mpreg.api.queue.DeadLetter constructor (io.mpreg.api.Ulid, java.lang.String, java.util.Optional<java.lang.String>, io.mpreg.api.Payload, io.mpreg.api.Headers, java.lang.String, int, java.lang.String, java.time.Instant, java.time.Instant) public
io.mpreg.api.queue.DeadLetter extends java.lang.Record
io.mpreg.api.queue.DeadLetter is public final record
io.mpreg.api.queue.DeadLetter method attempts() public int
io.mpreg.api.queue.DeadLetter method diedAt() public java.time.Instant
io.mpreg.api.queue.DeadLetter method equals(java.lang.Object) public boolean
io.mpreg.api.queue.DeadLetter method hashCode() public int
io.mpreg.api.queue.DeadLetter method headers() public io.mpreg.api.Headers
io.mpreg.api.queue.DeadLetter method lastError() public java.lang.String
io.mpreg.api.queue.DeadLetter method messageId() public io.mpreg.api.Ulid
io.mpreg.api.queue.DeadLetter method payload() public io.mpreg.api.Payload
io.mpreg.api.queue.DeadLetter method queue() public java.lang.String
io.mpreg.api.queue.DeadLetter method reason() public java.lang.String
io.mpreg.api.queue.DeadLetter method sentAt() public java.time.Instant
io.mpreg.api.queue.DeadLetter method toString() public java.lang.String
io.mpreg.api.queue.DeadLetter method topic() public java.util.Optional<java.lang.String>
io.mpreg.api.queue.Dedupe extends java.lang.Enum<io.mpreg.api.queue.Dedupe>
io.mpreg.api.queue.Dedupe field FINGERPRINT public static final io.mpreg.api.queue.Dedupe
io.mpreg.api.queue.Dedupe field ID public static final io.mpreg.api.queue.Dedupe
io.mpreg.api.queue.Dedupe field OFF public static final io.mpreg.api.queue.Dedupe
io.mpreg.api.queue.Dedupe is enum
io.mpreg.api.queue.Dedupe method valueOf(java.lang.String) public static io.mpreg.api.queue.Dedupe
io.mpreg.api.queue.Dedupe method values() public static io.mpreg.api.queue.Dedupe[]
io.mpreg.api.queue.Delivery is extensible
io.mpreg.api.queue.Delivery is public abstract interface<T>
io.mpreg.api.queue.Delivery method ack() public java.util.concurrent.CompletionStage<java.lang.Boolean>
io.mpreg.api.queue.Delivery method attempt() public int
io.mpreg.api.queue.Delivery method body() public T
io.mpreg.api.queue.Delivery method extend(java.time.Duration) public java.util.concurrent.CompletionStage<java.lang.Boolean>
io.mpreg.api.queue.Delivery method headers() public io.mpreg.api.Headers
io.mpreg.api.queue.Delivery method id() public java.lang.String
io.mpreg.api.queue.Delivery method messageId() public io.mpreg.api.Ulid
io.mpreg.api.queue.Delivery method nack(io.mpreg.api.queue.Refusal) public java.util.concurrent.CompletionStage<java.lang.Boolean>
io.mpreg.api.queue.Delivery method nack(java.lang.String) public java.util.concurrent.CompletionStage<java.lang.Boolean>
io.mpreg.api.queue.Delivery method payload() public io.mpreg.api.Payload
io.mpreg.api.queue.Delivery method queue() public java.lang.String
io.mpreg.api.queue.Delivery method timestamp() public java.time.Instant
io.mpreg.api.queue.Delivery method topic() public java.util.Optional<java.lang.String>
io.mpreg.api.queue.Delivery requires ack()
io.mpreg.api.queue.Delivery requires attempt()
io.mpreg.api.queue.Delivery requires body()
io.mpreg.api.queue.Delivery requires extend(java.time.Duration)
io.mpreg.api.queue.Delivery requires headers()
io.mpreg.api.queue.Delivery requires id()
io.mpreg.api.queue.Delivery requires messageId()
io.mpreg.api.queue.Delivery requires nack(io.mpreg.api.queue.Refusal)
io.mpreg.api.queue.Delivery requires payload()
io.mpreg.api.queue.Delivery requires queue()
io.mpreg.api.queue.Delivery requires timestamp()
io.mpreg.api.queue.Delivery requires topic()
io.mpreg.api.queue.DeliveryListener is extensible
io.mpreg.api.queue.DeliveryListener is public abstract interface<T>
io.mpreg.api.queue.DeliveryListener method onDelivery(io.mpreg.api.queue.Delivery<T>) throws (java.lang.Exception) public void
io.mpreg.api.queue.DeliveryListener requires onDelivery(io.mpreg.api.queue.Delivery)
io.mpreg.api.queue.Durability extends java.lang.Enum<io.mpreg.api.queue.Durability>
io.mpreg.api.queue.Durability field DISK public static final io.mpreg.api.queue.Durability
io.mpreg.api.queue.Durability field MEMORY public static final io.mpreg.api.queue.Durability
io.mpreg.api.queue.Durability field OS public static final io.mpreg.api.queue.Durability
io.mpreg.api.queue.Durability is enum
io.mpreg.api.queue.Durability method valueOf(java.lang.String) public static io.mpreg.api.queue.Durability
io.mpreg.api.queue.Durability method values() public static io.mpreg.api.queue.Durability[]
io.mpreg.api.queue.MpregConsumer extends java.lang.annotation.Annotation
io.mpreg.api.queue.MpregConsumer has @java.lang.annotation.Documented()
io.mpreg.api.queue.MpregConsumer has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.queue.MpregConsumer has @java.lang.annotation.Target({METHOD})
io.mpreg.api.queue.MpregConsumer is extensible
io.mpreg.api.queue.MpregConsumer is public abstract @interface
io.mpreg.api.queue.MpregConsumer method concurrency() public int default [1]
io.mpreg.api.queue.MpregConsumer method group() public java.lang.String default []
io.mpreg.api.queue.MpregConsumer method queue() public java.lang.String
io.mpreg.api.queue.MpregConsumer requires queue()
io.mpreg.api.queue.QueueBinding constructor (java.lang.String, java.util.List<java.lang.String>, int, int, boolean) public
io.mpreg.api.queue.QueueBinding extends java.lang.Record
io.mpreg.api.queue.QueueBinding is public final record
io.mpreg.api.queue.QueueBinding method enabled() public boolean
io.mpreg.api.queue.QueueBinding method equals(java.lang.Object) public boolean
io.mpreg.api.queue.QueueBinding method hashCode() public int
io.mpreg.api.queue.QueueBinding method of(java.lang.String, java.lang.String[]) varargs public static io.mpreg.api.queue.QueueBinding
io.mpreg.api.queue.QueueBinding method patterns() public java.util.List<java.lang.String>
io.mpreg.api.queue.QueueBinding method priority() public int
io.mpreg.api.queue.QueueBinding method queue() public java.lang.String
io.mpreg.api.queue.QueueBinding method toString() public java.lang.String
io.mpreg.api.queue.QueueBinding method weight() public int
io.mpreg.api.queue.QueueClient is extensible
io.mpreg.api.queue.QueueClient is public abstract interface
io.mpreg.api.queue.QueueClient method bind(io.mpreg.api.queue.QueueBinding) public void
io.mpreg.api.queue.QueueClient method browse(java.lang.String, int) public java.util.List<io.mpreg.api.queue.WaitingMessage>
io.mpreg.api.queue.QueueClient method consume(io.mpreg.api.queue.ConsumerSpec, java.lang.reflect.Type, io.mpreg.api.queue.DeliveryListener<T>) public io.mpreg.api.queue.Consumer
io.mpreg.api.queue.QueueClient method consume(java.lang.String, java.lang.Class<T>, io.mpreg.api.queue.DeliveryListener<T>) public io.mpreg.api.queue.Consumer
io.mpreg.api.queue.QueueClient method create(io.mpreg.api.queue.QueueSpec) public boolean
io.mpreg.api.queue.QueueClient method createConsumerGroup(java.lang.String, java.util.List<java.lang.String>) public java.util.List<java.lang.String>
io.mpreg.api.queue.QueueClient method deadLetter(java.lang.String, io.mpreg.api.Ulid) public java.util.Optional<io.mpreg.api.queue.DeadLetter>
io.mpreg.api.queue.QueueClient method deadLetters(java.lang.String, int) public java.util.List<io.mpreg.api.queue.DeadLetter>
io.mpreg.api.queue.QueueClient method delete(java.lang.String) public boolean
io.mpreg.api.queue.QueueClient method info(java.lang.String) public java.util.Optional<io.mpreg.api.queue.QueueInfo>
io.mpreg.api.queue.QueueClient method list() public java.util.List<java.lang.String>
io.mpreg.api.queue.QueueClient method pause(java.lang.String) public void
io.mpreg.api.queue.QueueClient method purge(java.lang.String) public long
io.mpreg.api.queue.QueueClient method purgeDeadLetters(java.lang.String) public long
io.mpreg.api.queue.QueueClient method redrive(java.lang.String, io.mpreg.api.queue.RedriveSpec) public int
io.mpreg.api.queue.QueueClient method redrive(java.lang.String, java.util.List<io.mpreg.api.Ulid>, java.util.Optional<java.lang.String>) public int
io.mpreg.api.queue.QueueClient method redriveAsync(java.lang.String, io.mpreg.api.queue.RedriveSpec) public java.util.concurrent.CompletionStage<java.lang.Integer>
io.mpreg.api.queue.QueueClient method resume(java.lang.String) public void
io.mpreg.api.queue.QueueClient method send(java.lang.String, io.mpreg.api.queue.QueueMessage) public io.mpreg.api.queue.SendReceipt
io.mpreg.api.queue.QueueClient method send(java.lang.String, java.lang.Object) public io.mpreg.api.queue.SendReceipt
io.mpreg.api.queue.QueueClient method sendAsync(java.lang.String, io.mpreg.api.queue.QueueMessage) public java.util.concurrent.CompletionStage<io.mpreg.api.queue.SendReceipt>
io.mpreg.api.queue.QueueClient method sendVia(java.lang.String, io.mpreg.api.queue.QueueMessage, io.mpreg.api.queue.SendStrategy) public io.mpreg.api.queue.RoutedReceipt
io.mpreg.api.queue.QueueClient method sendVia(java.lang.String, java.lang.Object) public io.mpreg.api.queue.RoutedReceipt
io.mpreg.api.queue.QueueClient method sendViaAsync(java.lang.String, io.mpreg.api.queue.QueueMessage, io.mpreg.api.queue.SendStrategy) public java.util.concurrent.CompletionStage<io.mpreg.api.queue.RoutedReceipt>
io.mpreg.api.queue.QueueClient method subscribeToTopicPattern(java.lang.String, java.lang.reflect.Type, io.mpreg.api.queue.DeliveryListener<T>) public io.mpreg.api.queue.Consumer
io.mpreg.api.queue.QueueClient method subscribeToTopicPattern(java.lang.String, java.util.Optional<java.lang.String>, java.lang.reflect.Type, io.mpreg.api.queue.DeliveryListener<T>) public io.mpreg.api.queue.Consumer
io.mpreg.api.queue.QueueClient method unbind(java.lang.String, java.util.List<java.lang.String>) public int
io.mpreg.api.queue.QueueClient requires bind(io.mpreg.api.queue.QueueBinding)
io.mpreg.api.queue.QueueClient requires browse(java.lang.String, int)
io.mpreg.api.queue.QueueClient requires consume(io.mpreg.api.queue.ConsumerSpec, java.lang.reflect.Type, io.mpreg.api.queue.DeliveryListener)
io.mpreg.api.queue.QueueClient requires create(io.mpreg.api.queue.QueueSpec)
io.mpreg.api.queue.QueueClient requires deadLetter(java.lang.String, io.mpreg.api.Ulid)
io.mpreg.api.queue.QueueClient requires deadLetters(java.lang.String, int)
io.mpreg.api.queue.QueueClient requires delete(java.lang.String)
io.mpreg.api.queue.QueueClient requires info(java.lang.String)
io.mpreg.api.queue.QueueClient requires list()
io.mpreg.api.queue.QueueClient requires pause(java.lang.String)
io.mpreg.api.queue.QueueClient requires purge(java.lang.String)
io.mpreg.api.queue.QueueClient requires purgeDeadLetters(java.lang.String)
io.mpreg.api.queue.QueueClient requires redrive(java.lang.String, io.mpreg.api.queue.RedriveSpec)
io.mpreg.api.queue.QueueClient requires redriveAsync(java.lang.String, io.mpreg.api.queue.RedriveSpec)
io.mpreg.api.queue.QueueClient requires resume(java.lang.String)
io.mpreg.api.queue.QueueClient requires send(java.lang.String, io.mpreg.api.queue.QueueMessage)
io.mpreg.api.queue.QueueClient requires sendAsync(java.lang.String, io.mpreg.api.queue.QueueMessage)
io.mpreg.api.queue.QueueClient requires sendVia(java.lang.String, io.mpreg.api.queue.QueueMessage, io.mpreg.api.queue.SendStrategy)
io.mpreg.api.queue.QueueClient requires sendViaAsync(java.lang.String, io.mpreg.api.queue.QueueMessage, io.mpreg.api.queue.SendStrategy)
io.mpreg.api.queue.QueueClient requires unbind(java.lang.String, java.util.List)
io.mpreg.api.queue.QueueInfo constructor (java.lang.String, io.mpreg.api.queue.QueueSettings, io.mpreg.api.queue.QueueStats, boolean) public
io.mpreg.api.queue.QueueInfo extends java.lang.Record
io.mpreg.api.queue.QueueInfo is public final record
io.mpreg.api.queue.QueueInfo method equals(java.lang.Object) public boolean
io.mpreg.api.queue.QueueInfo method hashCode() public int
io.mpreg.api.queue.QueueInfo method name() public java.lang.String
io.mpreg.api.queue.QueueInfo method paused() public boolean
io.mpreg.api.queue.QueueInfo method settings() public io.mpreg.api.queue.QueueSettings
io.mpreg.api.queue.QueueInfo method stats() public io.mpreg.api.queue.QueueStats
io.mpreg.api.queue.QueueInfo method toString() public java.lang.String
io.mpreg.api.queue.QueueMessage constructor (java.lang.Object, java.util.Optional<java.lang.String>, io.mpreg.api.Headers, java.util.Optional<io.mpreg.api.Ulid>, io.mpreg.api.Guarantee, int, java.time.Duration, java.util.Optional<java.time.Duration>, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, int) public
io.mpreg.api.queue.QueueMessage constructor (java.lang.Object, java.util.Optional<java.lang.String>, io.mpreg.api.Headers, java.util.Optional<io.mpreg.api.Ulid>, io.mpreg.api.Guarantee, int, java.time.Duration, java.util.Optional<java.time.Duration>, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, int, java.util.Optional<java.time.Instant>) public
io.mpreg.api.queue.QueueMessage extends java.lang.Record
io.mpreg.api.queue.QueueMessage is public final record
io.mpreg.api.queue.QueueMessage method correlationId(java.lang.String) public io.mpreg.api.queue.QueueMessage
io.mpreg.api.queue.QueueMessage method dedupeId() public java.util.Optional<java.lang.String>
io.mpreg.api.queue.QueueMessage method dedupeId(java.lang.String) public io.mpreg.api.queue.QueueMessage
io.mpreg.api.queue.QueueMessage method delay() public java.time.Duration
io.mpreg.api.queue.QueueMessage method delay(java.time.Duration) public io.mpreg.api.queue.QueueMessage
io.mpreg.api.queue.QueueMessage method deliverAt() public java.util.Optional<java.time.Instant>
io.mpreg.api.queue.QueueMessage method deliverAt(java.time.Instant) public io.mpreg.api.queue.QueueMessage
io.mpreg.api.queue.QueueMessage method equals(java.lang.Object) public boolean
io.mpreg.api.queue.QueueMessage method guarantee() public io.mpreg.api.Guarantee
io.mpreg.api.queue.QueueMessage method guarantee(io.mpreg.api.Guarantee) public io.mpreg.api.queue.QueueMessage
io.mpreg.api.queue.QueueMessage method hashCode() public int
io.mpreg.api.queue.QueueMessage method header(java.lang.String, java.lang.String) public io.mpreg.api.queue.QueueMessage
io.mpreg.api.queue.QueueMessage method headers() public io.mpreg.api.Headers
io.mpreg.api.queue.QueueMessage method headers(io.mpreg.api.Headers) public io.mpreg.api.queue.QueueMessage
io.mpreg.api.queue.QueueMessage method messageId() public java.util.Optional<io.mpreg.api.Ulid>
io.mpreg.api.queue.QueueMessage method messageId(io.mpreg.api.Ulid) public io.mpreg.api.queue.QueueMessage
io.mpreg.api.queue.QueueMessage method of(java.lang.Object) public static io.mpreg.api.queue.QueueMessage
io.mpreg.api.queue.QueueMessage method orderingKey() public java.util.Optional<java.lang.String>
io.mpreg.api.queue.QueueMessage method orderingKey(java.lang.String) public io.mpreg.api.queue.QueueMessage
io.mpreg.api.queue.QueueMessage method payload() public java.lang.Object
io.mpreg.api.queue.QueueMessage method priority() public int
io.mpreg.api.queue.QueueMessage method priority(int) public io.mpreg.api.queue.QueueMessage
io.mpreg.api.queue.QueueMessage method requiredAcks() public int
io.mpreg.api.queue.QueueMessage method requiredAcks(int) public io.mpreg.api.queue.QueueMessage
io.mpreg.api.queue.QueueMessage method timeToLive() public java.util.Optional<java.time.Duration>
io.mpreg.api.queue.QueueMessage method timeToLive(java.time.Duration) public io.mpreg.api.queue.QueueMessage
io.mpreg.api.queue.QueueMessage method toString() public java.lang.String
io.mpreg.api.queue.QueueMessage method topic() public java.util.Optional<java.lang.String>
io.mpreg.api.queue.QueueMessage method topic(java.lang.String) public io.mpreg.api.queue.QueueMessage
io.mpreg.api.queue.QueueSettings constructor (io.mpreg.api.queue.QueueType, int, int, java.time.Duration, java.util.Optional<java.time.Duration>, java.time.Duration, io.mpreg.api.queue.Dedupe, java.time.Duration, boolean, io.mpreg.api.queue.Durability, boolean) public
io.mpreg.api.queue.QueueSettings constructor (io.mpreg.api.queue.QueueType, int, int, java.time.Duration, java.util.Optional<java.time.Duration>, java.time.Duration, io.mpreg.api.queue.Dedupe, java.time.Duration, boolean, io.mpreg.api.queue.Durability, boolean, java.time.Duration) public
io.mpreg.api.queue.QueueSettings extends java.lang.Record
io.mpreg.api.queue.QueueSettings is public final record
io.mpreg.api.queue.QueueSettings method ackTimeout() public java.time.Duration
io.mpreg.api.queue.QueueSettings method backoff() public java.time.Duration
io.mpreg.api.queue.QueueSettings method deadLetter() public boolean
io.mpreg.api.queue.QueueSettings method dedupe() public io.mpreg.api.queue.Dedupe
io.mpreg.api.queue.QueueSettings method dedupeWindow() public java.time.Duration
io.mpreg.api.queue.QueueSettings method delay() public java.time.Duration
io.mpreg.api.queue.QueueSettings method durability() public io.mpreg.api.queue.Durability
io.mpreg.api.queue.QueueSettings method equals(java.lang.Object) public boolean
io.mpreg.api.queue.QueueSettings method hashCode() public int
io.mpreg.api.queue.QueueSettings method maxDepth() public int
io.mpreg.api.queue.QueueSettings method maxRetries() public int
io.mpreg.api.queue.QueueSettings method singleActive() public boolean
io.mpreg.api.queue.QueueSettings method timeToLive() public java.util.Optional<java.time.Duration>
io.mpreg.api.queue.QueueSettings method toString() public java.lang.String
io.mpreg.api.queue.QueueSettings method type() public io.mpreg.api.queue.QueueType
io.mpreg.api.queue.QueueSpec constructor (java.lang.String, io.mpreg.api.queue.QueueType, java.util.OptionalInt, java.util.OptionalInt, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>, io.mpreg.api.queue.Dedupe, java.util.Optional<java.time.Duration>, boolean, java.util.Optional<io.mpreg.api.queue.Durability>, boolean) public
io.mpreg.api.queue.QueueSpec constructor (java.lang.String, io.mpreg.api.queue.QueueType, java.util.OptionalInt, java.util.OptionalInt, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>, java.util.Optional<io.mpreg.api.queue.Dedupe>, java.util.Optional<java.time.Duration>, java.util.Optional<java.lang.Boolean>, java.util.Optional<io.mpreg.api.queue.Durability>, boolean, java.util.Optional<java.time.Duration>) public
io.mpreg.api.queue.QueueSpec extends java.lang.Record
io.mpreg.api.queue.QueueSpec is public final record
io.mpreg.api.queue.QueueSpec method ackTimeout() public java.util.Optional<java.time.Duration>
io.mpreg.api.queue.QueueSpec method backoff() public java.util.Optional<java.time.Duration>
io.mpreg.api.queue.QueueSpec method builder(java.lang.String) public static io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.QueueSpec method deadLetter() public boolean
io.mpreg.api.queue.QueueSpec method dedupe() public io.mpreg.api.queue.Dedupe
io.mpreg.api.queue.QueueSpec method dedupeWindow() public java.util.Optional<java.time.Duration>
io.mpreg.api.queue.QueueSpec method delay() public java.util.Optional<java.time.Duration>
io.mpreg.api.queue.QueueSpec method duplicates() public java.util.Optional<io.mpreg.api.queue.Dedupe>
io.mpreg.api.queue.QueueSpec method durability() public java.util.Optional<io.mpreg.api.queue.Durability>
io.mpreg.api.queue.QueueSpec method equals(java.lang.Object) public boolean
io.mpreg.api.queue.QueueSpec method hashCode() public int
io.mpreg.api.queue.QueueSpec method keepsDead() public java.util.Optional<java.lang.Boolean>
io.mpreg.api.queue.QueueSpec method maxDepth() public java.util.OptionalInt
io.mpreg.api.queue.QueueSpec method maxRetries() public java.util.OptionalInt
io.mpreg.api.queue.QueueSpec method name() public java.lang.String
io.mpreg.api.queue.QueueSpec method named(java.lang.String) public static io.mpreg.api.queue.QueueSpec
io.mpreg.api.queue.QueueSpec method singleActive() public boolean
io.mpreg.api.queue.QueueSpec method timeToLive() public java.util.Optional<java.time.Duration>
io.mpreg.api.queue.QueueSpec method toString() public java.lang.String
io.mpreg.api.queue.QueueSpec method type() public io.mpreg.api.queue.QueueType
io.mpreg.api.queue.QueueSpec$Builder extends java.lang.Object
io.mpreg.api.queue.QueueSpec$Builder is public static final class
io.mpreg.api.queue.QueueSpec$Builder method ackTimeout(java.time.Duration) public io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.QueueSpec$Builder method backoff(java.time.Duration) public io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.QueueSpec$Builder method build() public io.mpreg.api.queue.QueueSpec
io.mpreg.api.queue.QueueSpec$Builder method deadLetter(boolean) public io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.QueueSpec$Builder method dedupe(io.mpreg.api.queue.Dedupe) public io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.QueueSpec$Builder method dedupeWindow(java.time.Duration) public io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.QueueSpec$Builder method delay(java.time.Duration) public io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.QueueSpec$Builder method durability(io.mpreg.api.queue.Durability) public io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.QueueSpec$Builder method maxDepth(int) public io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.QueueSpec$Builder method maxRetries(int) public io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.QueueSpec$Builder method singleActive(boolean) public io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.QueueSpec$Builder method timeToLive(java.time.Duration) public io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.QueueSpec$Builder method type(io.mpreg.api.queue.QueueType) public io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.QueueStats constructor (long, long, long, long, long, long, long, long, long, long, double) public
io.mpreg.api.queue.QueueStats constructor (long, long, long, long, long, long, long, long, long, long, double, double, double, double, double, double, double) public
io.mpreg.api.queue.QueueStats extends java.lang.Record
io.mpreg.api.queue.QueueStats is public final record
io.mpreg.api.queue.QueueStats method acknowledged() public long
io.mpreg.api.queue.QueueStats method acknowledgedPerSecond() public double
io.mpreg.api.queue.QueueStats method deadLettered() public long
io.mpreg.api.queue.QueueStats method delivered() public long
io.mpreg.api.queue.QueueStats method deliveredPerSecond() public double
io.mpreg.api.queue.QueueStats method depth() public long
io.mpreg.api.queue.QueueStats method equals(java.lang.Object) public boolean
io.mpreg.api.queue.QueueStats method expired() public long
io.mpreg.api.queue.QueueStats method failed() public long
io.mpreg.api.queue.QueueStats method hashCode() public int
io.mpreg.api.queue.QueueStats method inFlight() public long
io.mpreg.api.queue.QueueStats method oldestAgeMs() public long
io.mpreg.api.queue.QueueStats method processingP50Ms() public double
io.mpreg.api.queue.QueueStats method processingP95Ms() public double
io.mpreg.api.queue.QueueStats method processingP99Ms() public double
io.mpreg.api.queue.QueueStats method requeued() public long
io.mpreg.api.queue.QueueStats method sent() public long
io.mpreg.api.queue.QueueStats method sentPerSecond() public double
io.mpreg.api.queue.QueueStats method successRate() public double
io.mpreg.api.queue.QueueStats method toString() public java.lang.String
io.mpreg.api.queue.QueueType extends java.lang.Enum<io.mpreg.api.queue.QueueType>
io.mpreg.api.queue.QueueType field DELAY public static final io.mpreg.api.queue.QueueType
io.mpreg.api.queue.QueueType field FIFO public static final io.mpreg.api.queue.QueueType
io.mpreg.api.queue.QueueType field PRIORITY public static final io.mpreg.api.queue.QueueType
io.mpreg.api.queue.QueueType is enum
io.mpreg.api.queue.QueueType method valueOf(java.lang.String) public static io.mpreg.api.queue.QueueType
io.mpreg.api.queue.QueueType method values() public static io.mpreg.api.queue.QueueType[]
io.mpreg.api.queue.RedriveSpec constructor (java.util.List<io.mpreg.api.Ulid>, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, java.util.Map<java.lang.String, java.lang.String>, java.util.OptionalDouble) public
io.mpreg.api.queue.RedriveSpec extends java.lang.Record
io.mpreg.api.queue.RedriveSpec is public final record
io.mpreg.api.queue.RedriveSpec method all() public static io.mpreg.api.queue.RedriveSpec
io.mpreg.api.queue.RedriveSpec method equals(java.lang.Object) public boolean
io.mpreg.api.queue.RedriveSpec method hashCode() public int
io.mpreg.api.queue.RedriveSpec method header(java.lang.String, java.lang.String) public io.mpreg.api.queue.RedriveSpec
io.mpreg.api.queue.RedriveSpec method headers() public java.util.Map<java.lang.String, java.lang.String>
io.mpreg.api.queue.RedriveSpec method messageIds() public java.util.List<io.mpreg.api.Ulid>
io.mpreg.api.queue.RedriveSpec method of(java.util.List<io.mpreg.api.Ulid>) public static io.mpreg.api.queue.RedriveSpec
io.mpreg.api.queue.RedriveSpec method ratePerSecond() public java.util.OptionalDouble
io.mpreg.api.queue.RedriveSpec method ratePerSecond(double) public io.mpreg.api.queue.RedriveSpec
io.mpreg.api.queue.RedriveSpec method reason() public java.util.Optional<java.lang.String>
io.mpreg.api.queue.RedriveSpec method reason(java.lang.String) public io.mpreg.api.queue.RedriveSpec
io.mpreg.api.queue.RedriveSpec method to() public java.util.Optional<java.lang.String>
io.mpreg.api.queue.RedriveSpec method to(java.lang.String) public io.mpreg.api.queue.RedriveSpec
io.mpreg.api.queue.RedriveSpec method toString() public java.lang.String
io.mpreg.api.queue.RedriveSpec method topic() public java.util.Optional<java.lang.String>
io.mpreg.api.queue.RedriveSpec method topic(java.lang.String) public io.mpreg.api.queue.RedriveSpec
io.mpreg.api.queue.Refusal constructor (io.mpreg.api.queue.Refusal$Action, java.time.Duration, java.lang.String) public
io.mpreg.api.queue.Refusal extends java.lang.Record
io.mpreg.api.queue.Refusal is public final record
io.mpreg.api.queue.Refusal method action() public io.mpreg.api.queue.Refusal$Action
io.mpreg.api.queue.Refusal method deadLetter(java.lang.String) public static io.mpreg.api.queue.Refusal
io.mpreg.api.queue.Refusal method delay() public java.time.Duration
io.mpreg.api.queue.Refusal method delay(java.time.Duration, java.lang.String) public static io.mpreg.api.queue.Refusal
io.mpreg.api.queue.Refusal method equals(java.lang.Object) public boolean
io.mpreg.api.queue.Refusal method hashCode() public int
io.mpreg.api.queue.Refusal method reason() public java.lang.String
io.mpreg.api.queue.Refusal method requeue(java.lang.String) public static io.mpreg.api.queue.Refusal
io.mpreg.api.queue.Refusal method toString() public java.lang.String
io.mpreg.api.queue.Refusal$Action extends java.lang.Enum<io.mpreg.api.queue.Refusal$Action>
io.mpreg.api.queue.Refusal$Action field DEAD_LETTER public static final io.mpreg.api.queue.Refusal$Action
io.mpreg.api.queue.Refusal$Action field DELAY public static final io.mpreg.api.queue.Refusal$Action
io.mpreg.api.queue.Refusal$Action field REQUEUE public static final io.mpreg.api.queue.Refusal$Action
io.mpreg.api.queue.Refusal$Action is enum
io.mpreg.api.queue.Refusal$Action method valueOf(java.lang.String) public static io.mpreg.api.queue.Refusal$Action
io.mpreg.api.queue.Refusal$Action method values() public static io.mpreg.api.queue.Refusal$Action[]
io.mpreg.api.queue.RoutedReceipt constructor (io.mpreg.api.Ulid, java.lang.String, java.util.List<java.lang.String>, java.util.List<java.lang.String>, io.mpreg.api.queue.SendStrategy) public
io.mpreg.api.queue.RoutedReceipt extends java.lang.Record
io.mpreg.api.queue.RoutedReceipt is public final record
io.mpreg.api.queue.RoutedReceipt method correlationId() public java.lang.String
io.mpreg.api.queue.RoutedReceipt method equals(java.lang.Object) public boolean
io.mpreg.api.queue.RoutedReceipt method hashCode() public int
io.mpreg.api.queue.RoutedReceipt method matchedPatterns() public java.util.List<java.lang.String>
io.mpreg.api.queue.RoutedReceipt method messageId() public io.mpreg.api.Ulid
io.mpreg.api.queue.RoutedReceipt method queues() public java.util.List<java.lang.String>
io.mpreg.api.queue.RoutedReceipt method strategy() public io.mpreg.api.queue.SendStrategy
io.mpreg.api.queue.RoutedReceipt method toString() public java.lang.String
io.mpreg.api.queue.SendReceipt constructor (io.mpreg.api.Ulid, java.lang.String, boolean, io.mpreg.api.queue.Durability) public
io.mpreg.api.queue.SendReceipt extends java.lang.Record
io.mpreg.api.queue.SendReceipt is public final record
io.mpreg.api.queue.SendReceipt method correlationId() public java.lang.String
io.mpreg.api.queue.SendReceipt method duplicate() public boolean
io.mpreg.api.queue.SendReceipt method durability() public io.mpreg.api.queue.Durability
io.mpreg.api.queue.SendReceipt method equals(java.lang.Object) public boolean
io.mpreg.api.queue.SendReceipt method hashCode() public int
io.mpreg.api.queue.SendReceipt method messageId() public io.mpreg.api.Ulid
io.mpreg.api.queue.SendReceipt method toString() public java.lang.String
io.mpreg.api.queue.SendStrategy extends java.lang.Enum<io.mpreg.api.queue.SendStrategy>
io.mpreg.api.queue.SendStrategy field FANOUT_ALL public static final io.mpreg.api.queue.SendStrategy
io.mpreg.api.queue.SendStrategy field LOAD_BALANCED public static final io.mpreg.api.queue.SendStrategy
io.mpreg.api.queue.SendStrategy field PRIORITY_WEIGHTED public static final io.mpreg.api.queue.SendStrategy
io.mpreg.api.queue.SendStrategy field RANDOM_SELECTION public static final io.mpreg.api.queue.SendStrategy
io.mpreg.api.queue.SendStrategy field ROUND_ROBIN public static final io.mpreg.api.queue.SendStrategy
io.mpreg.api.queue.SendStrategy is enum
io.mpreg.api.queue.SendStrategy method valueOf(java.lang.String) public static io.mpreg.api.queue.SendStrategy
io.mpreg.api.queue.SendStrategy method values() public static io.mpreg.api.queue.SendStrategy[]
io.mpreg.api.queue.TopicQueues extends java.lang.Object
io.mpreg.api.queue.TopicQueues is public final class
io.mpreg.api.queue.TopicQueues method name(java.lang.String) public static java.lang.String
io.mpreg.api.queue.WaitingMessage constructor (io.mpreg.api.Ulid, java.util.Optional<java.lang.String>, io.mpreg.api.Payload, io.mpreg.api.Headers, int, int, java.time.Instant) public
io.mpreg.api.queue.WaitingMessage extends java.lang.Record
io.mpreg.api.queue.WaitingMessage is public final record
io.mpreg.api.queue.WaitingMessage method attempts() public int
io.mpreg.api.queue.WaitingMessage method equals(java.lang.Object) public boolean
io.mpreg.api.queue.WaitingMessage method hashCode() public int
io.mpreg.api.queue.WaitingMessage method headers() public io.mpreg.api.Headers
io.mpreg.api.queue.WaitingMessage method messageId() public io.mpreg.api.Ulid
io.mpreg.api.queue.WaitingMessage method payload() public io.mpreg.api.Payload
io.mpreg.api.queue.WaitingMessage method priority() public int
io.mpreg.api.queue.WaitingMessage method timestamp() public java.time.Instant
io.mpreg.api.queue.WaitingMessage method toString() public java.lang.String
io.mpreg.api.queue.WaitingMessage method topic() public java.util.Optional<java.lang.String>
io.mpreg.api.route.Explanation constructor (java.lang.String, java.util.List<io.mpreg.api.route.Explanation$Receiver>, java.util.List<io.mpreg.api.route.Explanation$Exclusion>, java.util.List<java.lang.String>, double, java.lang.String) public
io.mpreg.api.route.Explanation extends java.lang.Record
io.mpreg.api.route.Explanation is public final record
io.mpreg.api.route.Explanation method equals(java.lang.Object) public boolean
io.mpreg.api.route.Explanation method estimatedLatencyMs() public double
io.mpreg.api.route.Explanation method excluded() public java.util.List<io.mpreg.api.route.Explanation$Exclusion>
io.mpreg.api.route.Explanation method hashCode() public int
io.mpreg.api.route.Explanation method path() public java.util.List<java.lang.String>
io.mpreg.api.route.Explanation method policy() public java.lang.String
io.mpreg.api.route.Explanation method receivers() public java.util.List<io.mpreg.api.route.Explanation$Receiver>
io.mpreg.api.route.Explanation method toString() public java.lang.String
io.mpreg.api.route.Explanation method topic() public java.lang.String
io.mpreg.api.route.Explanation$Exclusion constructor (io.mpreg.api.MpregSystem, java.lang.String, java.lang.String, java.lang.String, java.lang.String, java.lang.String) public
io.mpreg.api.route.Explanation$Exclusion extends java.lang.Record
io.mpreg.api.route.Explanation$Exclusion is public static final record
io.mpreg.api.route.Explanation$Exclusion method cluster() public java.lang.String
io.mpreg.api.route.Explanation$Exclusion method equals(java.lang.Object) public boolean
io.mpreg.api.route.Explanation$Exclusion method hashCode() public int
io.mpreg.api.route.Explanation$Exclusion method id() public java.lang.String
io.mpreg.api.route.Explanation$Exclusion method node() public java.lang.String
io.mpreg.api.route.Explanation$Exclusion method pattern() public java.lang.String
io.mpreg.api.route.Explanation$Exclusion method reason() public java.lang.String
io.mpreg.api.route.Explanation$Exclusion method system() public io.mpreg.api.MpregSystem
io.mpreg.api.route.Explanation$Exclusion method toString() public java.lang.String
io.mpreg.api.route.Explanation$Receiver constructor (io.mpreg.api.MpregSystem, java.lang.String, java.lang.String, java.lang.String, java.lang.String, java.lang.String) public
io.mpreg.api.route.Explanation$Receiver extends java.lang.Record
io.mpreg.api.route.Explanation$Receiver is public static final record
io.mpreg.api.route.Explanation$Receiver method cluster() public java.lang.String
io.mpreg.api.route.Explanation$Receiver method equals(java.lang.Object) public boolean
io.mpreg.api.route.Explanation$Receiver method hashCode() public int
io.mpreg.api.route.Explanation$Receiver method id() public java.lang.String
io.mpreg.api.route.Explanation$Receiver method node() public java.lang.String
io.mpreg.api.route.Explanation$Receiver method pattern() public java.lang.String
io.mpreg.api.route.Explanation$Receiver method system() public io.mpreg.api.MpregSystem
io.mpreg.api.route.Explanation$Receiver method toString() public java.lang.String
io.mpreg.api.route.Explanation$Receiver method why() public java.lang.String
io.mpreg.api.rpc.Cacheability constructor (java.time.Duration, java.util.Set<java.lang.String>, java.util.Set<java.lang.String>) public
io.mpreg.api.rpc.Cacheability extends java.lang.Record
io.mpreg.api.rpc.Cacheability field REGION public static final java.lang.String = rpc.results
io.mpreg.api.rpc.Cacheability is public final record
io.mpreg.api.rpc.Cacheability method dependsOn() public java.util.Set<java.lang.String>
io.mpreg.api.rpc.Cacheability method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.Cacheability method hashCode() public int
io.mpreg.api.rpc.Cacheability method tags() public java.util.Set<java.lang.String>
io.mpreg.api.rpc.Cacheability method timeToLive() public java.time.Duration
io.mpreg.api.rpc.Cacheability method toString() public java.lang.String
io.mpreg.api.rpc.Command constructor (java.lang.String, java.lang.String, java.util.List<java.lang.Object>, java.util.Map<java.lang.String, java.lang.Object>, java.util.Set<java.lang.String>, java.lang.String, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, java.util.Optional<java.time.Duration>, java.util.List<io.mpreg.api.rpc.EventDependency>) public
io.mpreg.api.rpc.Command extends java.lang.Record
io.mpreg.api.rpc.Command is public final record
io.mpreg.api.rpc.Command method after() public java.util.List<io.mpreg.api.rpc.EventDependency>
io.mpreg.api.rpc.Command method after(io.mpreg.api.rpc.EventDependency) public io.mpreg.api.rpc.Command
io.mpreg.api.rpc.Command method args() public java.util.List<java.lang.Object>
io.mpreg.api.rpc.Command method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.Command method function() public java.lang.String
io.mpreg.api.rpc.Command method functionId() public java.util.Optional<java.lang.String>
io.mpreg.api.rpc.Command method functionId(java.lang.String) public io.mpreg.api.rpc.Command
io.mpreg.api.rpc.Command method hashCode() public int
io.mpreg.api.rpc.Command method kwarg(java.lang.String, java.lang.Object) public io.mpreg.api.rpc.Command
io.mpreg.api.rpc.Command method kwargs() public java.util.Map<java.lang.String, java.lang.Object>
io.mpreg.api.rpc.Command method kwargs(java.util.Map<java.lang.String, java.lang.Object>) public io.mpreg.api.rpc.Command
io.mpreg.api.rpc.Command method name() public java.lang.String
io.mpreg.api.rpc.Command method of(java.lang.String, java.lang.String, java.lang.Object[]) varargs public static io.mpreg.api.rpc.Command
io.mpreg.api.rpc.Command method resources() public java.util.Set<java.lang.String>
io.mpreg.api.rpc.Command method resources(java.lang.String[]) varargs public io.mpreg.api.rpc.Command
io.mpreg.api.rpc.Command method targetCluster() public java.util.Optional<java.lang.String>
io.mpreg.api.rpc.Command method targetCluster(java.lang.String) public io.mpreg.api.rpc.Command
io.mpreg.api.rpc.Command method timeout() public java.util.Optional<java.time.Duration>
io.mpreg.api.rpc.Command method timeout(java.time.Duration) public io.mpreg.api.rpc.Command
io.mpreg.api.rpc.Command method toString() public java.lang.String
io.mpreg.api.rpc.Command method version() public java.lang.String
io.mpreg.api.rpc.Command method version(java.lang.String) public io.mpreg.api.rpc.Command
io.mpreg.api.rpc.CommandOutcome constructor (io.mpreg.api.rpc.CommandStatus, java.util.Optional<io.mpreg.api.Value>, java.util.Optional<io.mpreg.api.rpc.CommandOutcome$Error>, java.util.Optional<java.lang.String>, int, java.lang.String, int, double, double) public
io.mpreg.api.rpc.CommandOutcome extends java.lang.Record
io.mpreg.api.rpc.CommandOutcome is public final record
io.mpreg.api.rpc.CommandOutcome method attempt() public int
io.mpreg.api.rpc.CommandOutcome method durationMs() public double
io.mpreg.api.rpc.CommandOutcome method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.CommandOutcome method error() public java.util.Optional<io.mpreg.api.rpc.CommandOutcome$Error>
io.mpreg.api.rpc.CommandOutcome method hashCode() public int
io.mpreg.api.rpc.CommandOutcome method level() public int
io.mpreg.api.rpc.CommandOutcome method node() public java.lang.String
io.mpreg.api.rpc.CommandOutcome method skippedBecause() public java.util.Optional<java.lang.String>
io.mpreg.api.rpc.CommandOutcome method status() public io.mpreg.api.rpc.CommandStatus
io.mpreg.api.rpc.CommandOutcome method toString() public java.lang.String
io.mpreg.api.rpc.CommandOutcome method value() public java.util.Optional<io.mpreg.api.Value>
io.mpreg.api.rpc.CommandOutcome method waitedMs() public double
io.mpreg.api.rpc.CommandOutcome$Error constructor (java.lang.String, java.lang.String) public
io.mpreg.api.rpc.CommandOutcome$Error extends java.lang.Record
io.mpreg.api.rpc.CommandOutcome$Error is public static final record
io.mpreg.api.rpc.CommandOutcome$Error method code() public java.lang.String
io.mpreg.api.rpc.CommandOutcome$Error method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.CommandOutcome$Error method hashCode() public int
io.mpreg.api.rpc.CommandOutcome$Error method message() public java.lang.String
io.mpreg.api.rpc.CommandOutcome$Error method toString() public java.lang.String
io.mpreg.api.rpc.CommandProgress constructor (java.lang.String, java.lang.String, java.lang.String, java.lang.String, java.util.Optional<io.mpreg.api.rpc.CommandStatus>, double, java.lang.String, double) public
io.mpreg.api.rpc.CommandProgress extends java.lang.Record
io.mpreg.api.rpc.CommandProgress is public final record
io.mpreg.api.rpc.CommandProgress method command() public java.lang.String
io.mpreg.api.rpc.CommandProgress method commandId() public java.lang.String
io.mpreg.api.rpc.CommandProgress method commandId(java.lang.String, java.lang.String) public static java.lang.String
io.mpreg.api.rpc.CommandProgress method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.CommandProgress method function() public java.lang.String
io.mpreg.api.rpc.CommandProgress method hashCode() public int
io.mpreg.api.rpc.CommandProgress method node() public java.lang.String
io.mpreg.api.rpc.CommandProgress method percent() public double
io.mpreg.api.rpc.CommandProgress method requestId() public java.lang.String
io.mpreg.api.rpc.CommandProgress method runningMs() public double
io.mpreg.api.rpc.CommandProgress method status() public java.util.Optional<io.mpreg.api.rpc.CommandStatus>
io.mpreg.api.rpc.CommandProgress method step() public java.lang.String
io.mpreg.api.rpc.CommandProgress method toString() public java.lang.String
io.mpreg.api.rpc.CommandStatus extends java.lang.Enum<io.mpreg.api.rpc.CommandStatus>
io.mpreg.api.rpc.CommandStatus field CANCELLED public static final io.mpreg.api.rpc.CommandStatus
io.mpreg.api.rpc.CommandStatus field FAILED public static final io.mpreg.api.rpc.CommandStatus
io.mpreg.api.rpc.CommandStatus field SKIPPED public static final io.mpreg.api.rpc.CommandStatus
io.mpreg.api.rpc.CommandStatus field SUCCEEDED public static final io.mpreg.api.rpc.CommandStatus
io.mpreg.api.rpc.CommandStatus field TIMED_OUT public static final io.mpreg.api.rpc.CommandStatus
io.mpreg.api.rpc.CommandStatus is enum
io.mpreg.api.rpc.CommandStatus method valueOf(java.lang.String) public static io.mpreg.api.rpc.CommandStatus
io.mpreg.api.rpc.CommandStatus method values() public static io.mpreg.api.rpc.CommandStatus[]
io.mpreg.api.rpc.EventDependency constructor (java.lang.String, io.mpreg.api.rpc.EventDependency$Type, java.lang.String, java.util.Map<java.lang.String, java.lang.String>, java.lang.String, io.mpreg.api.rpc.EventDependency$Strategy, java.util.Optional<io.mpreg.api.rpc.EventDependency$Condition>, java.time.Duration, int, java.time.Duration, java.util.Optional<java.time.Duration>, boolean, java.lang.Object) public
io.mpreg.api.rpc.EventDependency extends java.lang.Record
io.mpreg.api.rpc.EventDependency is public final record
io.mpreg.api.rpc.EventDependency method batch(int, java.time.Duration) public io.mpreg.api.rpc.EventDependency
io.mpreg.api.rpc.EventDependency method batchCount() public int
io.mpreg.api.rpc.EventDependency method batchTime() public java.time.Duration
io.mpreg.api.rpc.EventDependency method condition() public java.util.Optional<io.mpreg.api.rpc.EventDependency$Condition>
io.mpreg.api.rpc.EventDependency method defaultValue() public java.lang.Object
io.mpreg.api.rpc.EventDependency method delay() public java.time.Duration
io.mpreg.api.rpc.EventDependency method delayed(java.time.Duration) public io.mpreg.api.rpc.EventDependency
io.mpreg.api.rpc.EventDependency method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.EventDependency method field() public java.lang.String
io.mpreg.api.rpc.EventDependency method field(java.lang.String) public io.mpreg.api.rpc.EventDependency
io.mpreg.api.rpc.EventDependency method filter() public java.util.Map<java.lang.String, java.lang.String>
io.mpreg.api.rpc.EventDependency method filter(java.util.Map<java.lang.String, java.lang.String>) public io.mpreg.api.rpc.EventDependency
io.mpreg.api.rpc.EventDependency method hashCode() public int
io.mpreg.api.rpc.EventDependency method name() public java.lang.String
io.mpreg.api.rpc.EventDependency method on(java.lang.String, io.mpreg.api.rpc.EventDependency$Type, java.lang.String) public static io.mpreg.api.rpc.EventDependency
io.mpreg.api.rpc.EventDependency method orElse(java.lang.Object) public io.mpreg.api.rpc.EventDependency
io.mpreg.api.rpc.EventDependency method pattern() public java.lang.String
io.mpreg.api.rpc.EventDependency method required() public boolean
io.mpreg.api.rpc.EventDependency method strategy() public io.mpreg.api.rpc.EventDependency$Strategy
io.mpreg.api.rpc.EventDependency method timeout() public java.util.Optional<java.time.Duration>
io.mpreg.api.rpc.EventDependency method timeout(java.time.Duration) public io.mpreg.api.rpc.EventDependency
io.mpreg.api.rpc.EventDependency method toString() public java.lang.String
io.mpreg.api.rpc.EventDependency method type() public io.mpreg.api.rpc.EventDependency$Type
io.mpreg.api.rpc.EventDependency method when(java.lang.String, io.mpreg.api.rpc.EventDependency$Operator, java.lang.Object) public io.mpreg.api.rpc.EventDependency
io.mpreg.api.rpc.EventDependency$Condition constructor (java.lang.String, io.mpreg.api.rpc.EventDependency$Operator, java.lang.Object) public
io.mpreg.api.rpc.EventDependency$Condition extends java.lang.Record
io.mpreg.api.rpc.EventDependency$Condition is public static final record
io.mpreg.api.rpc.EventDependency$Condition method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.EventDependency$Condition method field() public java.lang.String
io.mpreg.api.rpc.EventDependency$Condition method hashCode() public int
io.mpreg.api.rpc.EventDependency$Condition method operand() public java.lang.Object
io.mpreg.api.rpc.EventDependency$Condition method operator() public io.mpreg.api.rpc.EventDependency$Operator
io.mpreg.api.rpc.EventDependency$Condition method toString() public java.lang.String
io.mpreg.api.rpc.EventDependency$Operator extends java.lang.Enum<io.mpreg.api.rpc.EventDependency$Operator>
io.mpreg.api.rpc.EventDependency$Operator field EQUALS public static final io.mpreg.api.rpc.EventDependency$Operator
io.mpreg.api.rpc.EventDependency$Operator field EXISTS public static final io.mpreg.api.rpc.EventDependency$Operator
io.mpreg.api.rpc.EventDependency$Operator field GREATER public static final io.mpreg.api.rpc.EventDependency$Operator
io.mpreg.api.rpc.EventDependency$Operator field LESS public static final io.mpreg.api.rpc.EventDependency$Operator
io.mpreg.api.rpc.EventDependency$Operator is enum
io.mpreg.api.rpc.EventDependency$Operator method valueOf(java.lang.String) public static io.mpreg.api.rpc.EventDependency$Operator
io.mpreg.api.rpc.EventDependency$Operator method values() public static io.mpreg.api.rpc.EventDependency$Operator[]
io.mpreg.api.rpc.EventDependency$Strategy extends java.lang.Enum<io.mpreg.api.rpc.EventDependency$Strategy>
io.mpreg.api.rpc.EventDependency$Strategy field BATCH public static final io.mpreg.api.rpc.EventDependency$Strategy
io.mpreg.api.rpc.EventDependency$Strategy field CONDITIONAL public static final io.mpreg.api.rpc.EventDependency$Strategy
io.mpreg.api.rpc.EventDependency$Strategy field DELAYED public static final io.mpreg.api.rpc.EventDependency$Strategy
io.mpreg.api.rpc.EventDependency$Strategy field IMMEDIATE public static final io.mpreg.api.rpc.EventDependency$Strategy
io.mpreg.api.rpc.EventDependency$Strategy is enum
io.mpreg.api.rpc.EventDependency$Strategy method valueOf(java.lang.String) public static io.mpreg.api.rpc.EventDependency$Strategy
io.mpreg.api.rpc.EventDependency$Strategy method values() public static io.mpreg.api.rpc.EventDependency$Strategy[]
io.mpreg.api.rpc.EventDependency$Type extends java.lang.Enum<io.mpreg.api.rpc.EventDependency$Type>
io.mpreg.api.rpc.EventDependency$Type field CACHE_UPDATE public static final io.mpreg.api.rpc.EventDependency$Type
io.mpreg.api.rpc.EventDependency$Type field EXTERNAL_EVENT public static final io.mpreg.api.rpc.EventDependency$Type
io.mpreg.api.rpc.EventDependency$Type field FEDERATION_SYNC public static final io.mpreg.api.rpc.EventDependency$Type
io.mpreg.api.rpc.EventDependency$Type field PUBSUB_MESSAGE public static final io.mpreg.api.rpc.EventDependency$Type
io.mpreg.api.rpc.EventDependency$Type field QUEUE_MESSAGE public static final io.mpreg.api.rpc.EventDependency$Type
io.mpreg.api.rpc.EventDependency$Type field RPC_COMMAND public static final io.mpreg.api.rpc.EventDependency$Type
io.mpreg.api.rpc.EventDependency$Type is enum
io.mpreg.api.rpc.EventDependency$Type method valueOf(java.lang.String) public static io.mpreg.api.rpc.EventDependency$Type
io.mpreg.api.rpc.EventDependency$Type method values() public static io.mpreg.api.rpc.EventDependency$Type[]
io.mpreg.api.rpc.ExecutionSummary constructor (double, int, java.util.List<java.lang.Double>, int, double, int, java.util.List<java.lang.String>, int) public
io.mpreg.api.rpc.ExecutionSummary extends java.lang.Record
io.mpreg.api.rpc.ExecutionSummary is public final record
io.mpreg.api.rpc.ExecutionSummary method averageLevelMs() public double
io.mpreg.api.rpc.ExecutionSummary method bottleneckLevel() public int
io.mpreg.api.rpc.ExecutionSummary method crossClusterHops() public int
io.mpreg.api.rpc.ExecutionSummary method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.ExecutionSummary method hashCode() public int
io.mpreg.api.rpc.ExecutionSummary method levelMs() public java.util.List<java.lang.Double>
io.mpreg.api.rpc.ExecutionSummary method levels() public int
io.mpreg.api.rpc.ExecutionSummary method maxParallel() public int
io.mpreg.api.rpc.ExecutionSummary method nodes() public java.util.List<java.lang.String>
io.mpreg.api.rpc.ExecutionSummary method toString() public java.lang.String
io.mpreg.api.rpc.ExecutionSummary method totalMs() public double
io.mpreg.api.rpc.FunctionHandler is extensible
io.mpreg.api.rpc.FunctionHandler is public abstract interface
io.mpreg.api.rpc.FunctionHandler method invoke(io.mpreg.api.rpc.RpcContext) throws (java.lang.Exception) public java.lang.Object
io.mpreg.api.rpc.FunctionHandler requires invoke(io.mpreg.api.rpc.RpcContext)
io.mpreg.api.rpc.FunctionInfo constructor (java.lang.String, java.lang.String, java.lang.String, java.util.Set<java.lang.String>, java.util.Set<java.lang.String>, boolean, java.lang.String, java.util.Map<java.lang.String, java.lang.String>, java.lang.String, java.util.List<java.lang.String>) public
io.mpreg.api.rpc.FunctionInfo extends java.lang.Record
io.mpreg.api.rpc.FunctionInfo is public final record
io.mpreg.api.rpc.FunctionInfo method description() public java.lang.String
io.mpreg.api.rpc.FunctionInfo method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.FunctionInfo method functionId() public java.lang.String
io.mpreg.api.rpc.FunctionInfo method hashCode() public int
io.mpreg.api.rpc.FunctionInfo method idempotent() public boolean
io.mpreg.api.rpc.FunctionInfo method name() public java.lang.String
io.mpreg.api.rpc.FunctionInfo method nodes() public java.util.List<java.lang.String>
io.mpreg.api.rpc.FunctionInfo method parameters() public java.util.Map<java.lang.String, java.lang.String>
io.mpreg.api.rpc.FunctionInfo method resources() public java.util.Set<java.lang.String>
io.mpreg.api.rpc.FunctionInfo method result() public java.lang.String
io.mpreg.api.rpc.FunctionInfo method tags() public java.util.Set<java.lang.String>
io.mpreg.api.rpc.FunctionInfo method toString() public java.lang.String
io.mpreg.api.rpc.FunctionInfo method version() public java.lang.String
io.mpreg.api.rpc.FunctionReport constructor (java.lang.String, long, long, int, double, double, double, double, double) public
io.mpreg.api.rpc.FunctionReport extends java.lang.Record
io.mpreg.api.rpc.FunctionReport is public final record
io.mpreg.api.rpc.FunctionReport method averageWaitMs() public double
io.mpreg.api.rpc.FunctionReport method calls() public long
io.mpreg.api.rpc.FunctionReport method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.FunctionReport method errors() public long
io.mpreg.api.rpc.FunctionReport method function() public java.lang.String
io.mpreg.api.rpc.FunctionReport method hashCode() public int
io.mpreg.api.rpc.FunctionReport method inFlight() public int
io.mpreg.api.rpc.FunctionReport method p50Ms() public double
io.mpreg.api.rpc.FunctionReport method p95Ms() public double
io.mpreg.api.rpc.FunctionReport method p99Ms() public double
io.mpreg.api.rpc.FunctionReport method toString() public java.lang.String
io.mpreg.api.rpc.FunctionReport method totalMs() public double
io.mpreg.api.rpc.FunctionSpec constructor (java.lang.String, java.util.Optional<java.lang.String>, java.lang.String, java.util.Set<java.lang.String>, java.util.Set<java.lang.String>, boolean, int, java.lang.String, java.util.Map<java.lang.String, java.lang.String>, java.lang.String) public
io.mpreg.api.rpc.FunctionSpec constructor (java.lang.String, java.util.Optional<java.lang.String>, java.lang.String, java.util.Set<java.lang.String>, java.util.Set<java.lang.String>, boolean, int, java.lang.String, java.util.Map<java.lang.String, java.lang.String>, java.lang.String, java.util.Optional<io.mpreg.api.rpc.Cacheability>) public
io.mpreg.api.rpc.FunctionSpec extends java.lang.Record
io.mpreg.api.rpc.FunctionSpec is public final record
io.mpreg.api.rpc.FunctionSpec method cacheable() public java.util.Optional<io.mpreg.api.rpc.Cacheability>
io.mpreg.api.rpc.FunctionSpec method cacheable(io.mpreg.api.rpc.Cacheability) public io.mpreg.api.rpc.FunctionSpec
io.mpreg.api.rpc.FunctionSpec method cacheable(java.time.Duration, java.lang.String[]) varargs public io.mpreg.api.rpc.FunctionSpec
io.mpreg.api.rpc.FunctionSpec method concurrency() public int
io.mpreg.api.rpc.FunctionSpec method concurrency(int) public io.mpreg.api.rpc.FunctionSpec
io.mpreg.api.rpc.FunctionSpec method description() public java.lang.String
io.mpreg.api.rpc.FunctionSpec method description(java.lang.String) public io.mpreg.api.rpc.FunctionSpec
io.mpreg.api.rpc.FunctionSpec method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.FunctionSpec method functionId() public java.util.Optional<java.lang.String>
io.mpreg.api.rpc.FunctionSpec method functionId(java.lang.String) public io.mpreg.api.rpc.FunctionSpec
io.mpreg.api.rpc.FunctionSpec method hashCode() public int
io.mpreg.api.rpc.FunctionSpec method idempotent() public boolean
io.mpreg.api.rpc.FunctionSpec method idempotent(boolean) public io.mpreg.api.rpc.FunctionSpec
io.mpreg.api.rpc.FunctionSpec method name() public java.lang.String
io.mpreg.api.rpc.FunctionSpec method named(java.lang.String) public static io.mpreg.api.rpc.FunctionSpec
io.mpreg.api.rpc.FunctionSpec method parameter(java.lang.String, java.lang.String) public io.mpreg.api.rpc.FunctionSpec
io.mpreg.api.rpc.FunctionSpec method parameters() public java.util.Map<java.lang.String, java.lang.String>
io.mpreg.api.rpc.FunctionSpec method resources() public java.util.Set<java.lang.String>
io.mpreg.api.rpc.FunctionSpec method resources(java.lang.String[]) varargs public io.mpreg.api.rpc.FunctionSpec
io.mpreg.api.rpc.FunctionSpec method result() public java.lang.String
io.mpreg.api.rpc.FunctionSpec method result(java.lang.String) public io.mpreg.api.rpc.FunctionSpec
io.mpreg.api.rpc.FunctionSpec method tags() public java.util.Set<java.lang.String>
io.mpreg.api.rpc.FunctionSpec method tags(java.lang.String[]) varargs public io.mpreg.api.rpc.FunctionSpec
io.mpreg.api.rpc.FunctionSpec method toString() public java.lang.String
io.mpreg.api.rpc.FunctionSpec method version() public java.lang.String
io.mpreg.api.rpc.FunctionSpec method version(java.lang.String) public io.mpreg.api.rpc.FunctionSpec
io.mpreg.api.rpc.LevelResult constructor (int, java.util.Map<java.lang.String, io.mpreg.api.Value>, java.util.Map<java.lang.String, io.mpreg.api.Value>, int, int, double, double) public
io.mpreg.api.rpc.LevelResult extends java.lang.Record
io.mpreg.api.rpc.LevelResult is public final record
io.mpreg.api.rpc.LevelResult method accumulated() public java.util.Map<java.lang.String, io.mpreg.api.Value>
io.mpreg.api.rpc.LevelResult method completedLevels() public int
io.mpreg.api.rpc.LevelResult method elapsedMs() public double
io.mpreg.api.rpc.LevelResult method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.LevelResult method hashCode() public int
io.mpreg.api.rpc.LevelResult method level() public int
io.mpreg.api.rpc.LevelResult method progress() public double
io.mpreg.api.rpc.LevelResult method results() public java.util.Map<java.lang.String, io.mpreg.api.Value>
io.mpreg.api.rpc.LevelResult method toString() public java.lang.String
io.mpreg.api.rpc.LevelResult method totalLevels() public int
io.mpreg.api.rpc.MpregFunction extends java.lang.annotation.Annotation
io.mpreg.api.rpc.MpregFunction has @java.lang.annotation.Documented()
io.mpreg.api.rpc.MpregFunction has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.rpc.MpregFunction has @java.lang.annotation.Target({METHOD})
io.mpreg.api.rpc.MpregFunction is extensible
io.mpreg.api.rpc.MpregFunction is public abstract @interface
io.mpreg.api.rpc.MpregFunction method cacheFor() public java.lang.String default []
io.mpreg.api.rpc.MpregFunction method cacheTags() public java.lang.String[] default [[]]
io.mpreg.api.rpc.MpregFunction method concurrency() public int default [0]
io.mpreg.api.rpc.MpregFunction method description() public java.lang.String default []
io.mpreg.api.rpc.MpregFunction method idempotent() public boolean default [false]
io.mpreg.api.rpc.MpregFunction method resources() public java.lang.String[] default [[]]
io.mpreg.api.rpc.MpregFunction method tags() public java.lang.String[] default [[]]
io.mpreg.api.rpc.MpregFunction method value() public java.lang.String
io.mpreg.api.rpc.MpregFunction method version() public java.lang.String default [1]
io.mpreg.api.rpc.MpregFunction requires value()
io.mpreg.api.rpc.MpregService extends java.lang.annotation.Annotation
io.mpreg.api.rpc.MpregService has @java.lang.annotation.Documented()
io.mpreg.api.rpc.MpregService has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.rpc.MpregService has @java.lang.annotation.Target({TYPE, FIELD, METHOD, PARAMETER})
io.mpreg.api.rpc.MpregService is extensible
io.mpreg.api.rpc.MpregService is public abstract @interface
io.mpreg.api.rpc.MpregService method byName() public boolean default [false]
io.mpreg.api.rpc.MpregService method resources() public java.lang.String[] default [[]]
io.mpreg.api.rpc.MpregService method timeout() public java.lang.String default []
io.mpreg.api.rpc.MpregService method value() public java.lang.String default []
io.mpreg.api.rpc.MpregService method version() public java.lang.String default []
io.mpreg.api.rpc.MpregServices extends java.lang.Object
io.mpreg.api.rpc.MpregServices is public final class
io.mpreg.api.rpc.MpregServices method proxy(io.mpreg.api.MpregClient, java.lang.Class<T>) public static T
io.mpreg.api.rpc.MpregServices method proxy(io.mpreg.api.MpregClient, java.lang.Class<T>, io.mpreg.api.rpc.MpregService) public static T
io.mpreg.api.rpc.Ref constructor (java.lang.String) public
io.mpreg.api.rpc.Ref extends java.lang.Record
io.mpreg.api.rpc.Ref is public final record
io.mpreg.api.rpc.Ref method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.Ref method field(java.lang.String) public io.mpreg.api.rpc.Ref
io.mpreg.api.rpc.Ref method hashCode() public int
io.mpreg.api.rpc.Ref method index(int) public io.mpreg.api.rpc.Ref
io.mpreg.api.rpc.Ref method path() public java.lang.String
io.mpreg.api.rpc.Ref method to(java.lang.String) public static io.mpreg.api.rpc.Ref
io.mpreg.api.rpc.Ref method toString() public java.lang.String
io.mpreg.api.rpc.RpcClient is extensible
io.mpreg.api.rpc.RpcClient is public abstract interface
io.mpreg.api.rpc.RpcClient method active() public java.util.List<io.mpreg.api.rpc.CommandProgress>
io.mpreg.api.rpc.RpcClient method analytics() public java.util.List<io.mpreg.api.rpc.FunctionReport>
io.mpreg.api.rpc.RpcClient method call(java.lang.String, java.lang.Object[]) varargs public io.mpreg.api.Value
io.mpreg.api.rpc.RpcClient method callAsync(java.lang.String, java.lang.Object[]) varargs public java.util.concurrent.CompletionStage<io.mpreg.api.Value>
io.mpreg.api.rpc.RpcClient method cancel(java.lang.String) public boolean
io.mpreg.api.rpc.RpcClient method execute(io.mpreg.api.rpc.RpcRequest) public io.mpreg.api.rpc.RpcResult
io.mpreg.api.rpc.RpcClient method executeAsync(io.mpreg.api.rpc.RpcRequest) public java.util.concurrent.CompletionStage<io.mpreg.api.rpc.RpcResult>
io.mpreg.api.rpc.RpcClient method explain(io.mpreg.api.rpc.RpcRequest) public io.mpreg.api.rpc.RpcPlan
io.mpreg.api.rpc.RpcClient method functions(java.lang.String) public java.util.List<io.mpreg.api.rpc.FunctionInfo>
io.mpreg.api.rpc.RpcClient method progress(java.lang.String) public java.util.Optional<io.mpreg.api.rpc.CommandProgress>
io.mpreg.api.rpc.RpcClient method register(io.mpreg.api.rpc.FunctionSpec, io.mpreg.api.rpc.FunctionHandler) public io.mpreg.api.Registration
io.mpreg.api.rpc.RpcClient method result(java.lang.String) public java.util.Optional<io.mpreg.api.rpc.RpcResult>
io.mpreg.api.rpc.RpcClient method submit(io.mpreg.api.rpc.RpcRequest) public java.lang.String
io.mpreg.api.rpc.RpcClient method submitAsync(io.mpreg.api.rpc.RpcRequest) public java.util.concurrent.CompletionStage<java.lang.String>
io.mpreg.api.rpc.RpcClient requires active()
io.mpreg.api.rpc.RpcClient requires analytics()
io.mpreg.api.rpc.RpcClient requires call(java.lang.String, java.lang.Object[])
io.mpreg.api.rpc.RpcClient requires callAsync(java.lang.String, java.lang.Object[])
io.mpreg.api.rpc.RpcClient requires cancel(java.lang.String)
io.mpreg.api.rpc.RpcClient requires execute(io.mpreg.api.rpc.RpcRequest)
io.mpreg.api.rpc.RpcClient requires executeAsync(io.mpreg.api.rpc.RpcRequest)
io.mpreg.api.rpc.RpcClient requires explain(io.mpreg.api.rpc.RpcRequest)
io.mpreg.api.rpc.RpcClient requires functions(java.lang.String)
io.mpreg.api.rpc.RpcClient requires progress(java.lang.String)
io.mpreg.api.rpc.RpcClient requires register(io.mpreg.api.rpc.FunctionSpec, io.mpreg.api.rpc.FunctionHandler)
io.mpreg.api.rpc.RpcClient requires result(java.lang.String)
io.mpreg.api.rpc.RpcClient requires submit(io.mpreg.api.rpc.RpcRequest)
io.mpreg.api.rpc.RpcClient requires submitAsync(io.mpreg.api.rpc.RpcRequest)
io.mpreg.api.rpc.RpcContext is extensible
io.mpreg.api.rpc.RpcContext is public abstract interface
io.mpreg.api.rpc.RpcContext method arg(int, java.lang.reflect.Type) public T
io.mpreg.api.rpc.RpcContext method args() public java.util.List<io.mpreg.api.Value>
io.mpreg.api.rpc.RpcContext method command() public java.lang.String
io.mpreg.api.rpc.RpcContext method correlationId() public java.lang.String
io.mpreg.api.rpc.RpcContext method function() public java.lang.String
io.mpreg.api.rpc.RpcContext method idempotencyKey() public java.lang.String
io.mpreg.api.rpc.RpcContext method isCancelled() public boolean
io.mpreg.api.rpc.RpcContext method kwarg(java.lang.String, java.lang.reflect.Type) public T
io.mpreg.api.rpc.RpcContext method kwargs() public java.util.Map<java.lang.String, io.mpreg.api.Value>
io.mpreg.api.rpc.RpcContext method onCancel(java.lang.Runnable) public void
io.mpreg.api.rpc.RpcContext method part(io.mpreg.api.rpc.RpcRequest) public io.mpreg.api.rpc.RpcRequest
io.mpreg.api.rpc.RpcContext method principal() public java.util.Optional<java.lang.String>
io.mpreg.api.rpc.RpcContext method progress(double, java.lang.String) public void
io.mpreg.api.rpc.RpcContext method requestId() public java.lang.String
io.mpreg.api.rpc.RpcContext method timeLeft() public java.time.Duration
io.mpreg.api.rpc.RpcContext method version() public java.lang.String
io.mpreg.api.rpc.RpcContext requires arg(int, java.lang.reflect.Type)
io.mpreg.api.rpc.RpcContext requires args()
io.mpreg.api.rpc.RpcContext requires command()
io.mpreg.api.rpc.RpcContext requires correlationId()
io.mpreg.api.rpc.RpcContext requires function()
io.mpreg.api.rpc.RpcContext requires idempotencyKey()
io.mpreg.api.rpc.RpcContext requires isCancelled()
io.mpreg.api.rpc.RpcContext requires kwarg(java.lang.String, java.lang.reflect.Type)
io.mpreg.api.rpc.RpcContext requires kwargs()
io.mpreg.api.rpc.RpcContext requires onCancel(java.lang.Runnable)
io.mpreg.api.rpc.RpcContext requires principal()
io.mpreg.api.rpc.RpcContext requires progress(double, java.lang.String)
io.mpreg.api.rpc.RpcContext requires requestId()
io.mpreg.api.rpc.RpcContext requires timeLeft()
io.mpreg.api.rpc.RpcContext requires version()
io.mpreg.api.rpc.RpcPlan constructor (java.util.List<java.util.List<java.lang.String>>, java.util.Map<java.lang.String, java.util.List<io.mpreg.api.rpc.RpcPlan$Candidate>>) public
io.mpreg.api.rpc.RpcPlan extends java.lang.Record
io.mpreg.api.rpc.RpcPlan is public final record
io.mpreg.api.rpc.RpcPlan method candidates() public java.util.Map<java.lang.String, java.util.List<io.mpreg.api.rpc.RpcPlan$Candidate>>
io.mpreg.api.rpc.RpcPlan method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.RpcPlan method hashCode() public int
io.mpreg.api.rpc.RpcPlan method levels() public java.util.List<java.util.List<java.lang.String>>
io.mpreg.api.rpc.RpcPlan method toString() public java.lang.String
io.mpreg.api.rpc.RpcPlan$Candidate constructor (java.lang.String, java.lang.String, java.lang.String, boolean, java.lang.String) public
io.mpreg.api.rpc.RpcPlan$Candidate extends java.lang.Record
io.mpreg.api.rpc.RpcPlan$Candidate is public static final record
io.mpreg.api.rpc.RpcPlan$Candidate method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.RpcPlan$Candidate method fits() public boolean
io.mpreg.api.rpc.RpcPlan$Candidate method hashCode() public int
io.mpreg.api.rpc.RpcPlan$Candidate method node() public java.lang.String
io.mpreg.api.rpc.RpcPlan$Candidate method provider() public java.lang.String
io.mpreg.api.rpc.RpcPlan$Candidate method reason() public java.lang.String
io.mpreg.api.rpc.RpcPlan$Candidate method toString() public java.lang.String
io.mpreg.api.rpc.RpcPlan$Candidate method version() public java.lang.String
io.mpreg.api.rpc.RpcRequest constructor (java.util.List<io.mpreg.api.rpc.Command>, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, java.util.Optional<java.time.Duration>, boolean, boolean, boolean, io.mpreg.api.Guarantee) public
io.mpreg.api.rpc.RpcRequest constructor (java.util.List<io.mpreg.api.rpc.Command>, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, java.util.Optional<java.time.Duration>, boolean, boolean, boolean, io.mpreg.api.Guarantee, boolean) public
io.mpreg.api.rpc.RpcRequest extends java.lang.Record
io.mpreg.api.rpc.RpcRequest is public final record
io.mpreg.api.rpc.RpcRequest method cacheable() public boolean
io.mpreg.api.rpc.RpcRequest method cacheable(boolean) public io.mpreg.api.rpc.RpcRequest
io.mpreg.api.rpc.RpcRequest method command(io.mpreg.api.rpc.Command) public io.mpreg.api.rpc.RpcRequest
io.mpreg.api.rpc.RpcRequest method commands() public java.util.List<io.mpreg.api.rpc.Command>
io.mpreg.api.rpc.RpcRequest method correlationId() public java.util.Optional<java.lang.String>
io.mpreg.api.rpc.RpcRequest method correlationId(java.lang.String) public io.mpreg.api.rpc.RpcRequest
io.mpreg.api.rpc.RpcRequest method delivery() public io.mpreg.api.Guarantee
io.mpreg.api.rpc.RpcRequest method delivery(io.mpreg.api.Guarantee) public io.mpreg.api.rpc.RpcRequest
io.mpreg.api.rpc.RpcRequest method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.RpcRequest method hashCode() public int
io.mpreg.api.rpc.RpcRequest method intermediate() public boolean
io.mpreg.api.rpc.RpcRequest method intermediate(boolean) public io.mpreg.api.rpc.RpcRequest
io.mpreg.api.rpc.RpcRequest method of(io.mpreg.api.rpc.Command[]) varargs public static io.mpreg.api.rpc.RpcRequest
io.mpreg.api.rpc.RpcRequest method of(java.util.List<io.mpreg.api.rpc.Command>) public static io.mpreg.api.rpc.RpcRequest
io.mpreg.api.rpc.RpcRequest method progress() public boolean
io.mpreg.api.rpc.RpcRequest method progress(boolean) public io.mpreg.api.rpc.RpcRequest
io.mpreg.api.rpc.RpcRequest method requestId() public java.util.Optional<java.lang.String>
io.mpreg.api.rpc.RpcRequest method requestId(java.lang.String) public io.mpreg.api.rpc.RpcRequest
io.mpreg.api.rpc.RpcRequest method summary() public boolean
io.mpreg.api.rpc.RpcRequest method summary(boolean) public io.mpreg.api.rpc.RpcRequest
io.mpreg.api.rpc.RpcRequest method timeout() public java.util.Optional<java.time.Duration>
io.mpreg.api.rpc.RpcRequest method timeout(java.time.Duration) public io.mpreg.api.rpc.RpcRequest
io.mpreg.api.rpc.RpcRequest method toString() public java.lang.String
io.mpreg.api.rpc.RpcResult constructor (java.lang.String, java.lang.String, java.util.Map<java.lang.String, io.mpreg.api.Value>, java.util.Map<java.lang.String, io.mpreg.api.rpc.CommandOutcome>, double, java.util.List<io.mpreg.api.rpc.LevelResult>, java.util.Optional<io.mpreg.api.rpc.ExecutionSummary>) public
io.mpreg.api.rpc.RpcResult extends java.lang.Record
io.mpreg.api.rpc.RpcResult is public final record
io.mpreg.api.rpc.RpcResult method correlationId() public java.lang.String
io.mpreg.api.rpc.RpcResult method equals(java.lang.Object) public boolean
io.mpreg.api.rpc.RpcResult method hashCode() public int
io.mpreg.api.rpc.RpcResult method intermediate() public java.util.List<io.mpreg.api.rpc.LevelResult>
io.mpreg.api.rpc.RpcResult method outcomes() public java.util.Map<java.lang.String, io.mpreg.api.rpc.CommandOutcome>
io.mpreg.api.rpc.RpcResult method requestId() public java.lang.String
io.mpreg.api.rpc.RpcResult method result(java.lang.String) public io.mpreg.api.Value
io.mpreg.api.rpc.RpcResult method results() public java.util.Map<java.lang.String, io.mpreg.api.Value>
io.mpreg.api.rpc.RpcResult method successRate() public double
io.mpreg.api.rpc.RpcResult method summary() public java.util.Optional<io.mpreg.api.rpc.ExecutionSummary>
io.mpreg.api.rpc.RpcResult method toString() public java.lang.String
io.mpreg.api.spi.Bridge extends java.lang.Object
io.mpreg.api.spi.Bridge is public final class
io.mpreg.api.spi.Bridge method classLoader() public static java.util.Optional<java.lang.String>
io.mpreg.api.spi.Bridge method connect(java.lang.String, java.util.function.Consumer<byte[]>) public static java.util.function.Consumer<byte[]>
io.mpreg.api.spi.Bridge method isThere() public static boolean
io.mpreg.api.spi.Bridge method onPublished(java.lang.Runnable) public static java.lang.AutoCloseable
io.mpreg.api.spi.BridgePublication extends java.lang.AutoCloseable
io.mpreg.api.spi.BridgePublication extends java.lang.Object
io.mpreg.api.spi.BridgePublication field CONNECT public static final java.lang.String = connect
io.mpreg.api.spi.BridgePublication field NAME public static final java.lang.String = io.mpreg:type=Bridge
io.mpreg.api.spi.BridgePublication is public final class
io.mpreg.api.spi.BridgePublication method close() public void
io.mpreg.api.spi.BridgePublication method isPublished() public boolean
io.mpreg.api.spi.BridgePublication method publish(io.mpreg.api.spi.MpregNode) public static io.mpreg.api.spi.BridgePublication
io.mpreg.api.spi.MpregNode is extensible
io.mpreg.api.spi.MpregNode is public abstract interface
io.mpreg.api.spi.MpregNode method client(java.lang.String, io.mpreg.api.codec.ValueCodec) public io.mpreg.api.MpregClient
io.mpreg.api.spi.MpregNode method client(java.lang.String, io.mpreg.api.codec.ValueCodec, java.util.concurrent.Executor) public io.mpreg.api.MpregClient
io.mpreg.api.spi.MpregNode method connect(java.lang.String, java.util.function.Consumer<byte[]>) public java.util.function.Consumer<byte[]>
io.mpreg.api.spi.MpregNode method info() public io.mpreg.api.NodeInfo
io.mpreg.api.spi.MpregNode requires client(java.lang.String, io.mpreg.api.codec.ValueCodec)
io.mpreg.api.spi.MpregNode requires client(java.lang.String, io.mpreg.api.codec.ValueCodec, java.util.concurrent.Executor)
io.mpreg.api.spi.MpregNode requires connect(java.lang.String, java.util.function.Consumer)
io.mpreg.api.spi.MpregNode requires info()
io.mpreg.api.spi.NodeRegistry extends java.lang.Object
io.mpreg.api.spi.NodeRegistry is public final class
io.mpreg.api.spi.NodeRegistry method await(java.time.Duration) throws (java.lang.InterruptedException) public static java.util.Optional<io.mpreg.api.spi.MpregNode>
io.mpreg.api.spi.NodeRegistry method current() public static java.util.Optional<io.mpreg.api.spi.MpregNode>
io.mpreg.api.spi.NodeRegistry method onChange(java.lang.Runnable) public static java.lang.AutoCloseable
io.mpreg.api.spi.NodeRegistry method publish(io.mpreg.api.spi.MpregNode) public static void
io.mpreg.api.spi.NodeRegistry method withdraw(io.mpreg.api.spi.MpregNode) public static void
io.mpreg.api.spi.RefusedStage constructor (io.mpreg.api.MpregException) public
io.mpreg.api.spi.RefusedStage extends java.util.concurrent.CompletableFuture<T>
io.mpreg.api.spi.RefusedStage is public final class<T>
io.mpreg.api.spi.RefusedStage method newIncompleteFuture() public java.util.concurrent.CompletableFuture<U>
io.mpreg.api.spi.RefusedStage method obtrudeException(java.lang.Throwable) public void
io.mpreg.api.spi.RefusedStage method obtrudeValue(T) public void
io.mpreg.api.spi.RefusedStage method refusal() public io.mpreg.api.MpregException
io.mpreg.api.spi.RefusedStage method whenComplete(java.util.function.BiConsumer<? super T, ? super java.lang.Throwable>) public java.util.concurrent.CompletableFuture<T>
io.mpreg.api.topic.GroupChoice extends java.lang.Enum<io.mpreg.api.topic.GroupChoice>
io.mpreg.api.topic.GroupChoice field LEAST_LOADED public static final io.mpreg.api.topic.GroupChoice
io.mpreg.api.topic.GroupChoice field ROUND_ROBIN public static final io.mpreg.api.topic.GroupChoice
io.mpreg.api.topic.GroupChoice field STICKY public static final io.mpreg.api.topic.GroupChoice
io.mpreg.api.topic.GroupChoice is enum
io.mpreg.api.topic.GroupChoice method valueOf(java.lang.String) public static io.mpreg.api.topic.GroupChoice
io.mpreg.api.topic.GroupChoice method values() public static io.mpreg.api.topic.GroupChoice[]
io.mpreg.api.topic.MessageListener is extensible
io.mpreg.api.topic.MessageListener is public abstract interface<T>
io.mpreg.api.topic.MessageListener method onMessage(io.mpreg.api.Message<T>) throws (java.lang.Exception) public void
io.mpreg.api.topic.MessageListener requires onMessage(io.mpreg.api.Message)
io.mpreg.api.topic.MpregSubscribe extends java.lang.annotation.Annotation
io.mpreg.api.topic.MpregSubscribe has @java.lang.annotation.Documented()
io.mpreg.api.topic.MpregSubscribe has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.topic.MpregSubscribe has @java.lang.annotation.Target({METHOD})
io.mpreg.api.topic.MpregSubscribe is extensible
io.mpreg.api.topic.MpregSubscribe is public abstract @interface
io.mpreg.api.topic.MpregSubscribe method group() public java.lang.String default []
io.mpreg.api.topic.MpregSubscribe method onSlow() public io.mpreg.api.topic.SlowConsumerPolicy default [DROP_OLDEST]
io.mpreg.api.topic.MpregSubscribe method value() public java.lang.String[]
io.mpreg.api.topic.MpregSubscribe requires value()
io.mpreg.api.topic.OnTopic extends java.lang.annotation.Annotation
io.mpreg.api.topic.OnTopic has @java.lang.annotation.Documented()
io.mpreg.api.topic.OnTopic has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.topic.OnTopic has @java.lang.annotation.Target({PARAMETER})
io.mpreg.api.topic.OnTopic is extensible
io.mpreg.api.topic.OnTopic is public abstract @interface
io.mpreg.api.topic.OnTopic method value() public java.lang.String
io.mpreg.api.topic.OnTopic requires value()
io.mpreg.api.topic.Publication constructor (java.lang.String, java.lang.Object, io.mpreg.api.Headers, java.util.Optional<io.mpreg.api.Ulid>, io.mpreg.api.Guarantee) public
io.mpreg.api.topic.Publication extends java.lang.Record
io.mpreg.api.topic.Publication is public final record
io.mpreg.api.topic.Publication method correlationId(java.lang.String) public io.mpreg.api.topic.Publication
io.mpreg.api.topic.Publication method equals(java.lang.Object) public boolean
io.mpreg.api.topic.Publication method guarantee() public io.mpreg.api.Guarantee
io.mpreg.api.topic.Publication method guarantee(io.mpreg.api.Guarantee) public io.mpreg.api.topic.Publication
io.mpreg.api.topic.Publication method hashCode() public int
io.mpreg.api.topic.Publication method header(java.lang.String, java.lang.String) public io.mpreg.api.topic.Publication
io.mpreg.api.topic.Publication method headers() public io.mpreg.api.Headers
io.mpreg.api.topic.Publication method headers(io.mpreg.api.Headers) public io.mpreg.api.topic.Publication
io.mpreg.api.topic.Publication method messageId() public java.util.Optional<io.mpreg.api.Ulid>
io.mpreg.api.topic.Publication method messageId(io.mpreg.api.Ulid) public io.mpreg.api.topic.Publication
io.mpreg.api.topic.Publication method on(java.lang.String) public static io.mpreg.api.topic.Publication
io.mpreg.api.topic.Publication method payload() public java.lang.Object
io.mpreg.api.topic.Publication method payload(java.lang.Object) public io.mpreg.api.topic.Publication
io.mpreg.api.topic.Publication method toString() public java.lang.String
io.mpreg.api.topic.Publication method topic() public java.lang.String
io.mpreg.api.topic.PublishReceipt constructor (io.mpreg.api.Ulid, java.lang.String, int) public
io.mpreg.api.topic.PublishReceipt constructor (io.mpreg.api.Ulid, java.util.Optional<java.lang.String>, int) public
io.mpreg.api.topic.PublishReceipt extends java.lang.Record
io.mpreg.api.topic.PublishReceipt is public final record
io.mpreg.api.topic.PublishReceipt method correlationId() public java.lang.String
io.mpreg.api.topic.PublishReceipt method equals(java.lang.Object) public boolean
io.mpreg.api.topic.PublishReceipt method givenCorrelation() public java.util.Optional<java.lang.String>
io.mpreg.api.topic.PublishReceipt method hashCode() public int
io.mpreg.api.topic.PublishReceipt method matched() public int
io.mpreg.api.topic.PublishReceipt method messageId() public io.mpreg.api.Ulid
io.mpreg.api.topic.PublishReceipt method toString() public java.lang.String
io.mpreg.api.topic.SlowConsumerPolicy extends java.lang.Enum<io.mpreg.api.topic.SlowConsumerPolicy>
io.mpreg.api.topic.SlowConsumerPolicy field BLOCK public static final io.mpreg.api.topic.SlowConsumerPolicy
io.mpreg.api.topic.SlowConsumerPolicy field COALESCE public static final io.mpreg.api.topic.SlowConsumerPolicy
io.mpreg.api.topic.SlowConsumerPolicy field DISCONNECT public static final io.mpreg.api.topic.SlowConsumerPolicy
io.mpreg.api.topic.SlowConsumerPolicy field DROP_NEWEST public static final io.mpreg.api.topic.SlowConsumerPolicy
io.mpreg.api.topic.SlowConsumerPolicy field DROP_OLDEST public static final io.mpreg.api.topic.SlowConsumerPolicy
io.mpreg.api.topic.SlowConsumerPolicy is enum
io.mpreg.api.topic.SlowConsumerPolicy method valueOf(java.lang.String) public static io.mpreg.api.topic.SlowConsumerPolicy
io.mpreg.api.topic.SlowConsumerPolicy method values() public static io.mpreg.api.topic.SlowConsumerPolicy[]
io.mpreg.api.topic.Subscription extends io.mpreg.api.Registration
io.mpreg.api.topic.Subscription is extensible
io.mpreg.api.topic.Subscription is public abstract interface
io.mpreg.api.topic.Subscription method close() public void
io.mpreg.api.topic.Subscription method ended() public java.util.concurrent.CompletionStage<java.lang.Void>
io.mpreg.api.topic.Subscription method replayed() public int
io.mpreg.api.topic.Subscription method request(int) public void
io.mpreg.api.topic.Subscription method unsubscribe() public boolean
io.mpreg.api.topic.Subscription requires ended()
io.mpreg.api.topic.Subscription requires replayed()
io.mpreg.api.topic.Subscription requires request(int)
io.mpreg.api.topic.Subscription requires unsubscribe()
io.mpreg.api.topic.SubscriptionSpec constructor (java.util.Optional<java.lang.String>, java.util.List<java.lang.String>, java.util.Optional<java.lang.String>, io.mpreg.api.topic.GroupChoice, java.util.Map<java.lang.String, java.lang.String>, java.time.Duration, java.util.Optional<io.mpreg.api.Ulid>, java.util.Optional<java.lang.String>, boolean, java.util.OptionalInt, io.mpreg.api.topic.SlowConsumerPolicy, java.util.Optional<java.lang.String>) public
io.mpreg.api.topic.SubscriptionSpec extends java.lang.Record
io.mpreg.api.topic.SubscriptionSpec is public final record
io.mpreg.api.topic.SubscriptionSpec method backlog() public java.time.Duration
io.mpreg.api.topic.SubscriptionSpec method backlog(java.time.Duration) public io.mpreg.api.topic.SubscriptionSpec
io.mpreg.api.topic.SubscriptionSpec method choice() public io.mpreg.api.topic.GroupChoice
io.mpreg.api.topic.SubscriptionSpec method credit() public java.util.OptionalInt
io.mpreg.api.topic.SubscriptionSpec method credit(int) public io.mpreg.api.topic.SubscriptionSpec
io.mpreg.api.topic.SubscriptionSpec method durable() public java.util.Optional<java.lang.String>
io.mpreg.api.topic.SubscriptionSpec method durable(java.lang.String) public io.mpreg.api.topic.SubscriptionSpec
io.mpreg.api.topic.SubscriptionSpec method equals(java.lang.Object) public boolean
io.mpreg.api.topic.SubscriptionSpec method filter() public java.util.Map<java.lang.String, java.lang.String>
io.mpreg.api.topic.SubscriptionSpec method filter(java.util.Map<java.lang.String, java.lang.String>) public io.mpreg.api.topic.SubscriptionSpec
io.mpreg.api.topic.SubscriptionSpec method group() public java.util.Optional<java.lang.String>
io.mpreg.api.topic.SubscriptionSpec method group(java.lang.String, io.mpreg.api.topic.GroupChoice) public io.mpreg.api.topic.SubscriptionSpec
io.mpreg.api.topic.SubscriptionSpec method hashCode() public int
io.mpreg.api.topic.SubscriptionSpec method id() public java.util.Optional<java.lang.String>
io.mpreg.api.topic.SubscriptionSpec method id(java.lang.String) public io.mpreg.api.topic.SubscriptionSpec
io.mpreg.api.topic.SubscriptionSpec method keyHeader() public java.util.Optional<java.lang.String>
io.mpreg.api.topic.SubscriptionSpec method keyHeader(java.lang.String) public io.mpreg.api.topic.SubscriptionSpec
io.mpreg.api.topic.SubscriptionSpec method of(java.lang.String[]) varargs public static io.mpreg.api.topic.SubscriptionSpec
io.mpreg.api.topic.SubscriptionSpec method onSlow() public io.mpreg.api.topic.SlowConsumerPolicy
io.mpreg.api.topic.SubscriptionSpec method onSlow(io.mpreg.api.topic.SlowConsumerPolicy) public io.mpreg.api.topic.SubscriptionSpec
io.mpreg.api.topic.SubscriptionSpec method patterns() public java.util.List<java.lang.String>
io.mpreg.api.topic.SubscriptionSpec method persistent() public boolean
io.mpreg.api.topic.SubscriptionSpec method persistent(boolean) public io.mpreg.api.topic.SubscriptionSpec
io.mpreg.api.topic.SubscriptionSpec method since() public java.util.Optional<io.mpreg.api.Ulid>
io.mpreg.api.topic.SubscriptionSpec method since(io.mpreg.api.Ulid) public io.mpreg.api.topic.SubscriptionSpec
io.mpreg.api.topic.SubscriptionSpec method toString() public java.lang.String
io.mpreg.api.topic.TopicClient is extensible
io.mpreg.api.topic.TopicClient is public abstract interface
io.mpreg.api.topic.TopicClient method latest(java.lang.String, int) public java.util.List<io.mpreg.api.Message<io.mpreg.api.Payload>>
io.mpreg.api.topic.TopicClient method publish(io.mpreg.api.topic.Publication) public io.mpreg.api.topic.PublishReceipt
io.mpreg.api.topic.TopicClient method publish(java.lang.String, java.lang.Object) public io.mpreg.api.topic.PublishReceipt
io.mpreg.api.topic.TopicClient method publishAsync(io.mpreg.api.topic.Publication) public java.util.concurrent.CompletionStage<io.mpreg.api.topic.PublishReceipt>
io.mpreg.api.topic.TopicClient method subscribe(io.mpreg.api.topic.SubscriptionSpec, java.lang.reflect.Type, io.mpreg.api.topic.MessageListener<T>) public io.mpreg.api.topic.Subscription
io.mpreg.api.topic.TopicClient method subscribe(java.lang.String, java.lang.Class<T>, io.mpreg.api.topic.MessageListener<T>) public io.mpreg.api.topic.Subscription
io.mpreg.api.topic.TopicClient requires latest(java.lang.String, int)
io.mpreg.api.topic.TopicClient requires publish(io.mpreg.api.topic.Publication)
io.mpreg.api.topic.TopicClient requires publishAsync(io.mpreg.api.topic.Publication)
io.mpreg.api.topic.TopicClient requires subscribe(io.mpreg.api.topic.SubscriptionSpec, java.lang.reflect.Type, io.mpreg.api.topic.MessageListener)
io.mpreg.client.ClientThreads extends java.lang.AutoCloseable
io.mpreg.client.ClientThreads is extensible
io.mpreg.client.ClientThreads is public abstract interface
io.mpreg.client.ClientThreads method after(java.time.Duration, java.lang.Runnable) public java.lang.Runnable
io.mpreg.client.ClientThreads method callbacks() public java.util.concurrent.Executor
io.mpreg.client.ClientThreads method close() public void
io.mpreg.client.ClientThreads method dedicate(java.lang.Runnable) public boolean
io.mpreg.client.ClientThreads method millis() public long
io.mpreg.client.ClientThreads method nanos() public long
io.mpreg.client.ClientThreads method own() public static io.mpreg.client.ClientThreads
io.mpreg.client.ClientThreads method sharesConnections() public boolean
io.mpreg.client.ClientThreads requires after(java.time.Duration, java.lang.Runnable)
io.mpreg.client.ClientThreads requires callbacks()
io.mpreg.client.ClientThreads requires close()
io.mpreg.client.ClientThreads requires millis()
io.mpreg.client.ConnectionState extends java.lang.Enum<io.mpreg.client.ConnectionState>
io.mpreg.client.ConnectionState field CLOSED public static final io.mpreg.client.ConnectionState
io.mpreg.client.ConnectionState field CONNECTED public static final io.mpreg.client.ConnectionState
io.mpreg.client.ConnectionState field CONNECTING public static final io.mpreg.client.ConnectionState
io.mpreg.client.ConnectionState is enum
io.mpreg.client.ConnectionState method valueOf(java.lang.String) public static io.mpreg.client.ConnectionState
io.mpreg.client.ConnectionState method values() public static io.mpreg.client.ConnectionState[]
io.mpreg.client.Credentials is extensible
io.mpreg.client.Credentials is public abstract interface
io.mpreg.client.Credentials method basic(java.lang.String, java.util.function.Supplier<java.lang.String>) public static io.mpreg.client.Credentials
io.mpreg.client.Credentials method bearer(java.util.function.Supplier<java.lang.String>) public static io.mpreg.client.Credentials
io.mpreg.client.Credentials method header() public java.lang.String
io.mpreg.client.Credentials requires header()
io.mpreg.client.MpregClients extends java.lang.Object
io.mpreg.client.MpregClients is public final class
io.mpreg.client.MpregClients method bridge(java.lang.String, io.mpreg.api.codec.ApplicationCodec, io.mpreg.client.ClientThreads) public static io.mpreg.client.RemoteMpregClient
io.mpreg.client.MpregClients method connect(io.mpreg.client.RemoteOptions) public static io.mpreg.client.RemoteMpregClient
io.mpreg.client.MpregClients method connect(io.mpreg.client.RemoteOptions, io.mpreg.client.ClientThreads) public static io.mpreg.client.RemoteMpregClient
io.mpreg.client.RemoteMpregClient extends io.mpreg.api.MpregClient
io.mpreg.client.RemoteMpregClient extends java.lang.AutoCloseable
io.mpreg.client.RemoteMpregClient is extensible
io.mpreg.client.RemoteMpregClient is public abstract interface
io.mpreg.client.RemoteMpregClient method close() public void
io.mpreg.client.RemoteMpregClient method onState(java.util.function.Consumer<io.mpreg.client.ConnectionState>) public void
io.mpreg.client.RemoteMpregClient method state() public io.mpreg.client.ConnectionState
io.mpreg.client.RemoteMpregClient requires close()
io.mpreg.client.RemoteMpregClient requires onState(java.util.function.Consumer)
io.mpreg.client.RemoteMpregClient requires state()
io.mpreg.client.RemoteOptions constructor (java.util.List<java.net.URI>, java.lang.String, java.util.Optional<io.mpreg.client.Credentials>, java.util.Optional<javax.net.ssl.SSLContext>, java.time.Duration, java.time.Duration, java.util.Optional<io.mpreg.api.codec.ValueCodec>, int) public
io.mpreg.client.RemoteOptions extends java.lang.Record
io.mpreg.client.RemoteOptions is public final record
io.mpreg.client.RemoteOptions method application() public java.lang.String
io.mpreg.client.RemoteOptions method application(java.lang.String) public io.mpreg.client.RemoteOptions
io.mpreg.client.RemoteOptions method basic(java.lang.String, java.lang.String) public io.mpreg.client.RemoteOptions
io.mpreg.client.RemoteOptions method bearer(java.lang.String) public io.mpreg.client.RemoteOptions
io.mpreg.client.RemoteOptions method codec() public java.util.Optional<io.mpreg.api.codec.ValueCodec>
io.mpreg.client.RemoteOptions method codec(io.mpreg.api.codec.ValueCodec) public io.mpreg.client.RemoteOptions
io.mpreg.client.RemoteOptions method credentials() public java.util.Optional<io.mpreg.client.Credentials>
io.mpreg.client.RemoteOptions method credentials(io.mpreg.client.Credentials) public io.mpreg.client.RemoteOptions
io.mpreg.client.RemoteOptions method equals(java.lang.Object) public boolean
io.mpreg.client.RemoteOptions method hashCode() public int
io.mpreg.client.RemoteOptions method packFrom() public int
io.mpreg.client.RemoteOptions method packFrom(int) public io.mpreg.client.RemoteOptions
io.mpreg.client.RemoteOptions method patience() public java.time.Duration
io.mpreg.client.RemoteOptions method patience(java.time.Duration) public io.mpreg.client.RemoteOptions
io.mpreg.client.RemoteOptions method timeout() public java.time.Duration
io.mpreg.client.RemoteOptions method timeout(java.time.Duration) public io.mpreg.client.RemoteOptions
io.mpreg.client.RemoteOptions method tls() public java.util.Optional<javax.net.ssl.SSLContext>
io.mpreg.client.RemoteOptions method tls(javax.net.ssl.SSLContext) public io.mpreg.client.RemoteOptions
io.mpreg.client.RemoteOptions method to(java.lang.String[]) varargs public static io.mpreg.client.RemoteOptions
io.mpreg.client.RemoteOptions method toString() public java.lang.String
io.mpreg.client.RemoteOptions method urls() public java.util.List<java.net.URI>

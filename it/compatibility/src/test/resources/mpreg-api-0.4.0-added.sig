io.mpreg.api.MpregClient method workflows() public io.mpreg.api.workflow.WorkflowClient
io.mpreg.api.Sender is extensible
io.mpreg.api.Sender is public abstract interface<T>
io.mpreg.api.Sender method delay(java.time.Duration) public io.mpreg.api.Sender<T>
io.mpreg.api.Sender method header(java.lang.String, java.lang.Object) public io.mpreg.api.Sender<T>
io.mpreg.api.Sender method orderingKey(java.lang.String) public io.mpreg.api.Sender<T>
io.mpreg.api.Sender method send(T) public io.mpreg.api.Ulid
io.mpreg.api.Sender method timeToLive(java.time.Duration) public io.mpreg.api.Sender<T>
io.mpreg.api.Sender requires delay(java.time.Duration)
io.mpreg.api.Sender requires header(java.lang.String, java.lang.Object)
io.mpreg.api.Sender requires orderingKey(java.lang.String)
io.mpreg.api.Sender requires send(java.lang.Object)
io.mpreg.api.Sender requires timeToLive(java.time.Duration)
io.mpreg.api.cache.CacheClient method applyAll(java.util.Map<java.lang.String, io.mpreg.api.cache.EntryChange>, java.util.function.BiConsumer<java.lang.String, io.mpreg.api.MpregException>) public java.util.Map<java.lang.String, io.mpreg.api.cache.ChangeResult>
io.mpreg.api.cdi.Literals method queue(java.lang.String) public static io.mpreg.api.queue.MpregQueue
io.mpreg.api.cdi.Literals method topic(java.lang.String) public static io.mpreg.api.topic.MpregTopic
io.mpreg.api.cdi.LockedInterceptor extends java.io.Serializable
io.mpreg.api.cdi.LockedInterceptor extends java.lang.Object
io.mpreg.api.cdi.LockedInterceptor is extensible
io.mpreg.api.cdi.LockedInterceptor is public class
io.mpreg.api.cdi.LockedInterceptor$Inside extends io.mpreg.api.cdi.LockedInterceptor
io.mpreg.api.cdi.LockedInterceptor$Inside is extensible
io.mpreg.api.cdi.LockedInterceptor$Inside is public static class
io.mpreg.api.cdi.ObservedSubscriber extends java.lang.annotation.Annotation
io.mpreg.api.cdi.ObservedSubscriber has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.cdi.ObservedSubscriber has @java.lang.annotation.Target({METHOD, TYPE})
io.mpreg.api.cdi.ObservedSubscriber is extensible
io.mpreg.api.cdi.ObservedSubscriber is public abstract @interface
io.mpreg.api.cdi.ObservedSubscriber$Literal extends io.mpreg.api.cdi.ObservedSubscriber
io.mpreg.api.cdi.ObservedSubscriber$Literal extends jakarta.enterprise.util.AnnotationLiteral<io.mpreg.api.cdi.ObservedSubscriber>
io.mpreg.api.cdi.ObservedSubscriber$Literal is public static final class
io.mpreg.api.cdi.ObservedSubscriberInterceptor extends java.lang.Object
io.mpreg.api.cdi.ObservedSubscriberInterceptor is extensible
io.mpreg.api.cdi.ObservedSubscriberInterceptor is public class
io.mpreg.api.cdi.Retried extends java.lang.annotation.Annotation
io.mpreg.api.cdi.Retried has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.cdi.Retried has @java.lang.annotation.Target({METHOD, TYPE})
io.mpreg.api.cdi.Retried is extensible
io.mpreg.api.cdi.Retried is public abstract @interface
io.mpreg.api.cdi.Retried$Literal extends io.mpreg.api.cdi.Retried
io.mpreg.api.cdi.Retried$Literal extends jakarta.enterprise.util.AnnotationLiteral<io.mpreg.api.cdi.Retried>
io.mpreg.api.cdi.Retried$Literal is public static final class
io.mpreg.api.cdi.RetriedCallInterceptor extends java.io.Serializable
io.mpreg.api.cdi.RetriedCallInterceptor extends java.lang.Object
io.mpreg.api.cdi.RetriedCallInterceptor is extensible
io.mpreg.api.cdi.RetriedCallInterceptor is public class
io.mpreg.api.cdi.RetriedTryInterceptor extends java.io.Serializable
io.mpreg.api.cdi.RetriedTryInterceptor extends java.lang.Object
io.mpreg.api.cdi.RetriedTryInterceptor is extensible
io.mpreg.api.cdi.RetriedTryInterceptor is public class
io.mpreg.api.cdi.SenderProducer extends java.lang.Object
io.mpreg.api.cdi.SenderProducer is extensible
io.mpreg.api.cdi.SenderProducer is public class
io.mpreg.api.codec.ApplicationCodec$Unbound method compatibility() public io.mpreg.api.codec.Compatibility
io.mpreg.api.codec.Codecs method compatible(io.mpreg.api.codec.ApplicationCodec, io.mpreg.api.codec.Compatibility) public static io.mpreg.api.codec.ApplicationCodec
io.mpreg.api.codec.Compatibility extends java.lang.Enum<io.mpreg.api.codec.Compatibility>
io.mpreg.api.codec.Compatibility field CURRENT public static final io.mpreg.api.codec.Compatibility
io.mpreg.api.codec.Compatibility field KEY public static final java.lang.String = mpreg.client.compatibility
io.mpreg.api.codec.Compatibility field V0_2 public static final io.mpreg.api.codec.Compatibility
io.mpreg.api.codec.Compatibility is enum
io.mpreg.api.codec.Compatibility method of(java.lang.String) public static io.mpreg.api.codec.Compatibility
io.mpreg.api.codec.Compatibility method region(java.lang.String) public java.lang.String
io.mpreg.api.codec.Compatibility method valueOf(java.lang.String) public static io.mpreg.api.codec.Compatibility
io.mpreg.api.codec.Compatibility method values() public static io.mpreg.api.codec.Compatibility[]
io.mpreg.api.codec.JsonCodec method writeCompatibly(java.lang.Object) protected byte[]
io.mpreg.api.codec.ValueCodec method compatibility() public io.mpreg.api.codec.Compatibility
io.mpreg.api.codec.jsonb.JsonbCodec method writeCompatibly(java.lang.Object) protected byte[]
io.mpreg.api.codec.mapping.ForeignObjects constructor (io.mpreg.api.codec.mapping.MappingRules) public
io.mpreg.api.codec.mapping.ForeignObjects extends java.lang.Object
io.mpreg.api.codec.mapping.ForeignObjects is public final class
io.mpreg.api.codec.mapping.ForeignObjects method check(byte[], java.lang.reflect.Type) public void
io.mpreg.api.codec.mapping.GenericTypes method supertype(java.lang.reflect.Type, java.lang.Class<?>) public static java.lang.reflect.Type
io.mpreg.api.codec.mapping.SqlDates extends java.lang.Object
io.mpreg.api.codec.mapping.SqlDates is public final class
io.mpreg.api.codec.mapping.SqlDates method around(io.mpreg.api.codec.mapping.Converter$Step<java.lang.Object>, boolean) public static io.mpreg.api.codec.mapping.Converter$Step<java.lang.Object>
io.mpreg.api.lock.MpregLocked extends java.lang.annotation.Annotation
io.mpreg.api.lock.MpregLocked has @java.lang.annotation.Documented()
io.mpreg.api.lock.MpregLocked has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.lock.MpregLocked has @java.lang.annotation.Target({METHOD})
io.mpreg.api.lock.MpregLocked is extensible
io.mpreg.api.lock.MpregLocked is public abstract @interface
io.mpreg.api.lock.MpregLocked method ttl() public java.lang.String default []
io.mpreg.api.lock.MpregLocked method value() public java.lang.String
io.mpreg.api.lock.MpregLocked method waitFor() public java.lang.String default [30s]
io.mpreg.api.lock.MpregLocked requires value()
io.mpreg.api.queue.MpregAbortOn extends java.lang.annotation.Annotation
io.mpreg.api.queue.MpregAbortOn has @java.lang.annotation.Documented()
io.mpreg.api.queue.MpregAbortOn has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.queue.MpregAbortOn has @java.lang.annotation.Target({METHOD})
io.mpreg.api.queue.MpregAbortOn is extensible
io.mpreg.api.queue.MpregAbortOn is public abstract @interface
io.mpreg.api.queue.MpregAbortOn method value() public java.lang.Class<? extends java.lang.Throwable>[]
io.mpreg.api.queue.MpregAbortOn requires value()
io.mpreg.api.queue.MpregQueue extends java.lang.annotation.Annotation
io.mpreg.api.queue.MpregQueue has @java.lang.annotation.Documented()
io.mpreg.api.queue.MpregQueue has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.queue.MpregQueue has @java.lang.annotation.Target({FIELD, METHOD, PARAMETER})
io.mpreg.api.queue.MpregQueue is extensible
io.mpreg.api.queue.MpregQueue is public abstract @interface
io.mpreg.api.queue.MpregQueue method value() public java.lang.String
io.mpreg.api.queue.MpregQueue requires value()
io.mpreg.api.rpc.Command constructor (java.lang.String, java.lang.String, java.util.List<java.lang.Object>, java.util.Map<java.lang.String, java.lang.Object>, java.util.Set<java.lang.String>, java.lang.String, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, java.util.Optional<java.time.Duration>, java.util.List<io.mpreg.api.rpc.EventDependency>, java.util.List<java.lang.String>, java.time.Duration, java.util.Optional<java.time.Instant>, java.util.Optional<io.mpreg.api.workflow.Retry>, java.util.Optional<io.mpreg.api.workflow.Compensation>, java.util.List<io.mpreg.api.rpc.EventDependency$Condition>) public
io.mpreg.api.rpc.Command method awaiting(java.lang.String, java.lang.String) public static io.mpreg.api.rpc.Command
io.mpreg.api.rpc.Command method conditions() public java.util.List<io.mpreg.api.rpc.EventDependency$Condition>
io.mpreg.api.rpc.Command method when(io.mpreg.api.rpc.Ref, io.mpreg.api.rpc.EventDependency$Operator, java.lang.Object) public io.mpreg.api.rpc.Command
io.mpreg.api.rpc.CurrentCall extends java.lang.Object
io.mpreg.api.rpc.CurrentCall is public final class
io.mpreg.api.rpc.CurrentCall method context() public static io.mpreg.api.rpc.RpcContext
io.mpreg.api.rpc.CurrentCall method with(io.mpreg.api.rpc.RpcContext, java.util.concurrent.Callable<?>) throws (java.lang.Exception) public static java.lang.Object
io.mpreg.api.rpc.EventDependency$Type field SIGNAL public static final io.mpreg.api.rpc.EventDependency$Type
io.mpreg.api.rpc.MpregProvider extends java.lang.annotation.Annotation
io.mpreg.api.rpc.MpregProvider has @java.lang.annotation.Documented()
io.mpreg.api.rpc.MpregProvider has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.rpc.MpregProvider has @java.lang.annotation.Target({TYPE})
io.mpreg.api.rpc.MpregProvider is extensible
io.mpreg.api.rpc.MpregProvider is public abstract @interface
io.mpreg.api.rpc.MpregProvider method version() public java.lang.String default [1]
io.mpreg.api.rpc.MpregServices method functions(java.lang.Class<?>, io.mpreg.api.rpc.MpregServices$Source) public static java.util.Map<java.lang.reflect.Method, java.lang.String>
io.mpreg.api.rpc.MpregServices method proxy(io.mpreg.api.MpregClient, java.lang.Class<T>, io.mpreg.api.rpc.MpregService, io.mpreg.api.rpc.MpregServices$Source) public static T
io.mpreg.api.rpc.MpregServices$Source is extensible
io.mpreg.api.rpc.MpregServices$Source is public abstract static interface
io.mpreg.api.rpc.MpregServices$Source method read(java.lang.reflect.AnnotatedElement, java.lang.Class<A>) public A
io.mpreg.api.rpc.MpregServices$Source requires read(java.lang.reflect.AnnotatedElement, java.lang.Class)
io.mpreg.api.rpc.Ref method signal(java.lang.String) public static io.mpreg.api.rpc.Ref
io.mpreg.api.rpc.RpcClient method signal(java.lang.String, java.lang.String, java.lang.Object) public boolean
io.mpreg.api.rpc.RpcRequest constructor (java.util.List<io.mpreg.api.rpc.Command>, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, java.util.Optional<java.time.Duration>, boolean, boolean, boolean, io.mpreg.api.Guarantee, boolean, io.mpreg.api.Priority, java.util.Optional<java.time.Instant>, java.util.Optional<io.mpreg.api.jta.TransactionMode>, io.mpreg.api.rpc.ProgressOptions, io.mpreg.api.Headers, java.util.Optional<io.mpreg.api.workflow.EndTarget>, java.util.Optional<java.lang.String>) public
io.mpreg.api.rpc.RpcRequest method kind() public java.util.Optional<java.lang.String>
io.mpreg.api.rpc.RpcRequest method kind(java.lang.String) public io.mpreg.api.rpc.RpcRequest
io.mpreg.api.spi.Advice extends java.lang.Object
io.mpreg.api.spi.Advice is public final class
io.mpreg.api.spi.Advice method warn(java.lang.String) public static void
io.mpreg.api.spi.Advice method warn(java.lang.String, java.lang.String) public static void
io.mpreg.api.spi.Backoff constructor (long, long) public
io.mpreg.api.spi.Backoff extends java.lang.Record
io.mpreg.api.spi.Backoff is public final record
io.mpreg.api.spi.Backoff method after(long) public long
io.mpreg.api.spi.Backoff method equals(java.lang.Object) public boolean
io.mpreg.api.spi.Backoff method firstMs() public long
io.mpreg.api.spi.Backoff method hashCode() public int
io.mpreg.api.spi.Backoff method longestMs() public long
io.mpreg.api.spi.Backoff method millis(long) public long
io.mpreg.api.spi.Backoff method pause(long) public java.time.Duration
io.mpreg.api.spi.Backoff method toString() public java.lang.String
io.mpreg.api.spi.Bridge method earlyDeclarer() public static java.util.Optional<io.mpreg.api.spi.EarlyDeclarer>
io.mpreg.api.spi.DistantConsumer is extensible
io.mpreg.api.spi.DistantConsumer is public abstract interface
io.mpreg.api.spi.DistantConsumer method isDistant() public boolean
io.mpreg.api.spi.DistantConsumer method readAhead(int) public java.util.concurrent.CompletionStage<java.lang.Boolean>
io.mpreg.api.spi.DistantConsumer requires isDistant()
io.mpreg.api.spi.DistantConsumer requires readAhead(int)
io.mpreg.api.spi.DistantConsumer$Delivered is extensible
io.mpreg.api.spi.DistantConsumer$Delivered is public abstract static interface
io.mpreg.api.spi.DistantConsumer$Delivered method isKept() public boolean
io.mpreg.api.spi.DistantConsumer$Delivered method isTakenBack() public boolean
io.mpreg.api.spi.DistantConsumer$Delivered requires isKept()
io.mpreg.api.spi.DistantConsumer$Delivered requires isTakenBack()
io.mpreg.api.spi.EarlyDeclarer field TOPICS public static final java.lang.String = #
io.mpreg.api.spi.EarlyDeclarer is extensible
io.mpreg.api.spi.EarlyDeclarer is public abstract interface
io.mpreg.api.spi.EarlyDeclarer method delays(java.lang.String) public boolean
io.mpreg.api.spi.EarlyDeclarer method hasJoined() public boolean
io.mpreg.api.spi.EarlyDeclarer method holdEarlyMessages() public java.lang.Runnable
io.mpreg.api.spi.EarlyDeclarer method lacksBindings() public boolean
io.mpreg.api.spi.EarlyDeclarer requires delays(java.lang.String)
io.mpreg.api.spi.EarlyDeclarer requires hasJoined()
io.mpreg.api.spi.EarlyDeclarer requires holdEarlyMessages()
io.mpreg.api.spi.EarlyDeclarer requires lacksBindings()
io.mpreg.api.spi.EjbLifecycle is extensible
io.mpreg.api.spi.EjbLifecycle is public abstract interface
io.mpreg.api.spi.EjbLifecycle method beforeStop(java.lang.Runnable) public void
io.mpreg.api.spi.EjbLifecycle method limits(java.lang.Class<?>) public boolean
io.mpreg.api.spi.EjbLifecycle method started() public java.util.concurrent.CompletionStage<java.lang.Void>
io.mpreg.api.spi.EjbLifecycle requires beforeStop(java.lang.Runnable)
io.mpreg.api.spi.EjbLifecycle requires limits(java.lang.Class)
io.mpreg.api.spi.EjbLifecycle requires started()
io.mpreg.api.spi.GapNotice extends java.lang.Object
io.mpreg.api.spi.GapNotice field GROUP public static final java.lang.String = jms-subscriber
io.mpreg.api.spi.GapNotice field TOPIC public static final java.lang.String = mpreg.gap
io.mpreg.api.spi.GapNotice is public final class
io.mpreg.api.spi.Literal constructor (java.lang.Object) public
io.mpreg.api.spi.Literal extends java.lang.Record
io.mpreg.api.spi.Literal is public final record
io.mpreg.api.spi.Literal method encode(io.mpreg.api.codec.ValueCodec) public io.mpreg.api.Payload
io.mpreg.api.spi.Literal method equals(java.lang.Object) public boolean
io.mpreg.api.spi.Literal method hashCode() public int
io.mpreg.api.spi.Literal method toString() public java.lang.String
io.mpreg.api.spi.Literal method value() public java.lang.Object
io.mpreg.api.spi.NodeConventions method escape(java.lang.String) public static java.lang.String
io.mpreg.api.spi.Outage extends java.lang.Enum<io.mpreg.api.spi.Outage>
io.mpreg.api.spi.Outage field BEAN_STOPPED public static final io.mpreg.api.spi.Outage
io.mpreg.api.spi.Outage field CALL_REFUSED public static final io.mpreg.api.spi.Outage
io.mpreg.api.spi.Outage field CONNECTION_LOST public static final io.mpreg.api.spi.Outage
io.mpreg.api.spi.Outage field NODE_UNAVAILABLE public static final io.mpreg.api.spi.Outage
io.mpreg.api.spi.Outage field NONE public static final io.mpreg.api.spi.Outage
io.mpreg.api.spi.Outage field UNREACHABLE public static final io.mpreg.api.spi.Outage
io.mpreg.api.spi.Outage is enum
io.mpreg.api.spi.Outage method isCertain() public boolean
io.mpreg.api.spi.Outage method isSqlFailure(java.lang.Throwable) public static boolean
io.mpreg.api.spi.Outage method noteFailedTry(java.lang.Throwable, java.lang.Throwable) public static void
io.mpreg.api.spi.Outage method of(java.lang.Throwable) public static io.mpreg.api.spi.Outage
io.mpreg.api.spi.Outage method predicate() public java.lang.String
io.mpreg.api.spi.Outage method valueOf(java.lang.String) public static io.mpreg.api.spi.Outage
io.mpreg.api.spi.Outage method values() public static io.mpreg.api.spi.Outage[]
io.mpreg.api.spi.Rollbacks extends java.lang.Object
io.mpreg.api.spi.Rollbacks is public final class
io.mpreg.api.spi.Rollbacks method reason(io.mpreg.api.queue.Refusal) public static java.util.Optional<java.lang.String>
io.mpreg.api.spi.Rollbacks method refusal(java.lang.String) public static io.mpreg.api.queue.Refusal
io.mpreg.api.spi.RootCause extends java.lang.Object
io.mpreg.api.spi.RootCause is public final class
io.mpreg.api.spi.RootCause method chain(java.lang.Throwable) public static java.util.List<java.lang.Throwable>
io.mpreg.api.spi.RootCause method describe(java.lang.Throwable) public static java.lang.String
io.mpreg.api.spi.ServerRuntime extends java.lang.Object
io.mpreg.api.spi.ServerRuntime is public final class
io.mpreg.api.spi.ServerRuntime method isLiberty() public static boolean
io.mpreg.api.spi.ServerRuntime method isPresent() public static boolean
io.mpreg.api.spi.ServerRuntime method isStarting(java.lang.String) public static boolean
io.mpreg.api.spi.ServerRuntime method isStopping() public static boolean
io.mpreg.api.spi.ServerRuntime method missingOnLiberty(java.lang.Object, java.lang.String) public static void
io.mpreg.api.spi.ServerRuntime method missingOnWildFly(java.lang.Object, java.lang.String) public static void
io.mpreg.api.spi.ServerRuntime method stopping() public static io.mpreg.api.MpregException
io.mpreg.api.spi.ServiceCommands is extensible
io.mpreg.api.spi.ServiceCommands is public abstract interface
io.mpreg.api.spi.ServiceCommands method command(java.util.function.Predicate<java.lang.reflect.Method>, java.lang.String, java.lang.Object[]) varargs public java.util.Optional<io.mpreg.api.rpc.Command>
io.mpreg.api.spi.ServiceCommands requires command(java.util.function.Predicate, java.lang.String, java.lang.Object[])
io.mpreg.api.spi.SessionPuts constructor () public
io.mpreg.api.spi.SessionPuts extends java.lang.Object
io.mpreg.api.spi.SessionPuts is public final class
io.mpreg.api.spi.SessionPuts method current() public static io.mpreg.api.spi.SessionPuts
io.mpreg.api.spi.SessionPuts method during(java.lang.Runnable) public void
io.mpreg.api.spi.SessionPuts method failed() public java.util.List<java.lang.String>
io.mpreg.api.spi.SessionPuts method flush() public void
io.mpreg.api.spi.SessionPuts method keys() public java.util.List<java.lang.String>
io.mpreg.api.spi.SessionPuts method put(java.lang.String, byte[], java.util.function.Consumer<java.util.Map<java.lang.String, byte[]>>) public void
io.mpreg.api.spi.SessionPuts method removed(java.lang.String) public void
io.mpreg.api.spi.TemporaryTopics extends java.lang.Object
io.mpreg.api.spi.TemporaryTopics field PREFIX public static final java.lang.String = jms.temporary.
io.mpreg.api.spi.TemporaryTopics is public final class
io.mpreg.api.spi.TemporaryTopics method newProof() public static java.lang.String
io.mpreg.api.spi.TemporaryTopics method suffix(java.lang.String) public static java.lang.String
io.mpreg.api.spi.TemporaryTopics method unproven(io.mpreg.api.queue.QueueBinding) public static java.util.Optional<java.lang.String>
io.mpreg.api.spi.TemporaryTopics method withoutProofs(io.mpreg.api.queue.QueueBinding) public static io.mpreg.api.queue.QueueBinding
io.mpreg.api.spi.WorkflowFunctions extends java.lang.Object
io.mpreg.api.spi.WorkflowFunctions field AWAIT public static final java.lang.String = mpreg.workflow.await
io.mpreg.api.spi.WorkflowFunctions field CARRIER public static final java.lang.String = mpreg.signal
io.mpreg.api.spi.WorkflowFunctions field LISTENER public static final java.lang.String = mpreg.listener
io.mpreg.api.spi.WorkflowFunctions field SIGNAL public static final java.lang.String = mpreg.workflow.signal
io.mpreg.api.spi.WorkflowFunctions field VALUE public static final java.lang.String = mpreg.workflow.value
io.mpreg.api.spi.WorkflowFunctions is public final class
io.mpreg.api.spi.WorkflowFunctions method carrier(java.lang.String, java.lang.String, java.lang.Object) public static io.mpreg.api.rpc.RpcRequest
io.mpreg.api.spi.WorkflowFunctions method includes(java.lang.String) public static boolean
io.mpreg.api.spi.WorkflowFunctions method listener(io.mpreg.api.rpc.RpcRequest, io.mpreg.api.Ulid) public static io.mpreg.api.rpc.RpcRequest
io.mpreg.api.spi.WorkflowFunctions method listenerId(io.mpreg.api.Ulid) public static java.lang.String
io.mpreg.api.spi.WorkflowFunctions method serves(java.lang.String) public static boolean
io.mpreg.api.topic.MpregTopic extends java.lang.annotation.Annotation
io.mpreg.api.topic.MpregTopic has @java.lang.annotation.Documented()
io.mpreg.api.topic.MpregTopic has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.topic.MpregTopic has @java.lang.annotation.Target({FIELD, METHOD, PARAMETER})
io.mpreg.api.topic.MpregTopic is extensible
io.mpreg.api.topic.MpregTopic is public abstract @interface
io.mpreg.api.topic.MpregTopic method value() public java.lang.String
io.mpreg.api.topic.MpregTopic requires value()
io.mpreg.api.transaction.CommitTimes extends java.lang.Object
io.mpreg.api.transaction.CommitTimes is public final class
io.mpreg.api.transaction.CommitTimes method mark(io.mpreg.api.transaction.DeferredOperation) public static io.mpreg.api.transaction.DeferredOperation
io.mpreg.api.transaction.CommitTimes method unmarked(io.mpreg.api.transaction.DeferredOperation) public static java.util.Optional<io.mpreg.api.transaction.DeferredOperation>
io.mpreg.api.transaction.EarlyOperations method boundPatterns(io.mpreg.api.transaction.DeferredOperation) public static java.util.List<java.lang.String>
io.mpreg.api.transaction.EarlyOperations method isStrictlyOrdered(io.mpreg.api.transaction.DeferredOperation) public static boolean
io.mpreg.api.transaction.EarlyOperations method markBeforeBindings(io.mpreg.api.transaction.DeferredOperation, java.util.Collection<java.lang.String>) public static io.mpreg.api.transaction.DeferredOperation
io.mpreg.api.workflow.Flow extends java.lang.Object
io.mpreg.api.workflow.Flow is public final class
io.mpreg.api.workflow.Flow method await(io.mpreg.api.workflow.Signal<T>, java.time.Duration) public io.mpreg.api.workflow.Step<T>
io.mpreg.api.workflow.Flow method await(io.mpreg.api.workflow.Signal<T>, java.time.Duration, T) public io.mpreg.api.workflow.Step<T>
io.mpreg.api.workflow.Flow method awaitEnd(java.lang.String) public io.mpreg.api.workflow.Step<io.mpreg.api.workflow.WorkflowState>
io.mpreg.api.workflow.Flow method call(io.mpreg.api.workflow.Methods$Function0<R>) public io.mpreg.api.workflow.Step<R>
io.mpreg.api.workflow.Flow method call(io.mpreg.api.workflow.Methods$Function1<A, R>, A) public io.mpreg.api.workflow.Step<R>
io.mpreg.api.workflow.Flow method call(io.mpreg.api.workflow.Methods$Function1<A, R>, io.mpreg.api.workflow.Input<A>) public io.mpreg.api.workflow.Step<R>
io.mpreg.api.workflow.Flow method call(io.mpreg.api.workflow.Methods$Function2<A, B, R>, A, B) public io.mpreg.api.workflow.Step<R>
io.mpreg.api.workflow.Flow method call(io.mpreg.api.workflow.Methods$Function2<A, B, R>, A, io.mpreg.api.workflow.Input<B>) public io.mpreg.api.workflow.Step<R>
io.mpreg.api.workflow.Flow method call(io.mpreg.api.workflow.Methods$Function2<A, B, R>, io.mpreg.api.workflow.Input<A>, B) public io.mpreg.api.workflow.Step<R>
io.mpreg.api.workflow.Flow method call(io.mpreg.api.workflow.Methods$Function2<A, B, R>, io.mpreg.api.workflow.Input<A>, io.mpreg.api.workflow.Input<B>) public io.mpreg.api.workflow.Step<R>
io.mpreg.api.workflow.Flow method call(io.mpreg.api.workflow.Methods$Function3<A, B, C, R>, io.mpreg.api.workflow.Input<A>, io.mpreg.api.workflow.Input<B>, io.mpreg.api.workflow.Input<C>) public io.mpreg.api.workflow.Step<R>
io.mpreg.api.workflow.Flow method call(io.mpreg.api.workflow.Methods$Function4<A, B, C, D, R>, io.mpreg.api.workflow.Input<A>, io.mpreg.api.workflow.Input<B>, io.mpreg.api.workflow.Input<C>, io.mpreg.api.workflow.Input<D>) public io.mpreg.api.workflow.Step<R>
io.mpreg.api.workflow.Flow method deadline(java.time.Instant) public io.mpreg.api.workflow.Flow
io.mpreg.api.workflow.Flow method onEnd(io.mpreg.api.workflow.EndTarget) public io.mpreg.api.workflow.Flow
io.mpreg.api.workflow.Flow method request() public io.mpreg.api.rpc.RpcRequest
io.mpreg.api.workflow.Flow method run(io.mpreg.api.workflow.Methods$Action0) public io.mpreg.api.workflow.Step<java.lang.Void>
io.mpreg.api.workflow.Flow method run(io.mpreg.api.workflow.Methods$Action1<A>, A) public io.mpreg.api.workflow.Step<java.lang.Void>
io.mpreg.api.workflow.Flow method run(io.mpreg.api.workflow.Methods$Action1<A>, io.mpreg.api.workflow.Input<A>) public io.mpreg.api.workflow.Step<java.lang.Void>
io.mpreg.api.workflow.Flow method run(io.mpreg.api.workflow.Methods$Action2<A, B>, A, B) public io.mpreg.api.workflow.Step<java.lang.Void>
io.mpreg.api.workflow.Flow method run(io.mpreg.api.workflow.Methods$Action2<A, B>, A, io.mpreg.api.workflow.Input<B>) public io.mpreg.api.workflow.Step<java.lang.Void>
io.mpreg.api.workflow.Flow method run(io.mpreg.api.workflow.Methods$Action2<A, B>, io.mpreg.api.workflow.Input<A>, B) public io.mpreg.api.workflow.Step<java.lang.Void>
io.mpreg.api.workflow.Flow method run(io.mpreg.api.workflow.Methods$Action2<A, B>, io.mpreg.api.workflow.Input<A>, io.mpreg.api.workflow.Input<B>) public io.mpreg.api.workflow.Step<java.lang.Void>
io.mpreg.api.workflow.Flow method run(io.mpreg.api.workflow.Methods$Action3<A, B, C>, io.mpreg.api.workflow.Input<A>, io.mpreg.api.workflow.Input<B>, io.mpreg.api.workflow.Input<C>) public io.mpreg.api.workflow.Step<java.lang.Void>
io.mpreg.api.workflow.Flow method run(io.mpreg.api.workflow.Methods$Action4<A, B, C, D>, io.mpreg.api.workflow.Input<A>, io.mpreg.api.workflow.Input<B>, io.mpreg.api.workflow.Input<C>, io.mpreg.api.workflow.Input<D>) public io.mpreg.api.workflow.Step<java.lang.Void>
io.mpreg.api.workflow.Flow method start() public java.lang.String
io.mpreg.api.workflow.Input extends java.lang.Object
io.mpreg.api.workflow.Input is public class<T>
io.mpreg.api.workflow.Input method field(io.mpreg.api.workflow.Methods$Function1<T, F>) public io.mpreg.api.workflow.Input<F>
io.mpreg.api.workflow.Input method of(T) public static io.mpreg.api.workflow.Input<T>
io.mpreg.api.workflow.Methods extends java.lang.Object
io.mpreg.api.workflow.Methods is public final class
io.mpreg.api.workflow.Methods$Action0 extends java.io.Serializable
io.mpreg.api.workflow.Methods$Action0 is extensible
io.mpreg.api.workflow.Methods$Action0 is public abstract static interface
io.mpreg.api.workflow.Methods$Action0 method call() throws (java.lang.Exception) public void
io.mpreg.api.workflow.Methods$Action0 requires call()
io.mpreg.api.workflow.Methods$Action1 extends java.io.Serializable
io.mpreg.api.workflow.Methods$Action1 is extensible
io.mpreg.api.workflow.Methods$Action1 is public abstract static interface<A>
io.mpreg.api.workflow.Methods$Action1 method call(A) throws (java.lang.Exception) public void
io.mpreg.api.workflow.Methods$Action1 requires call(java.lang.Object)
io.mpreg.api.workflow.Methods$Action2 extends java.io.Serializable
io.mpreg.api.workflow.Methods$Action2 is extensible
io.mpreg.api.workflow.Methods$Action2 is public abstract static interface<A,B>
io.mpreg.api.workflow.Methods$Action2 method call(A, B) throws (java.lang.Exception) public void
io.mpreg.api.workflow.Methods$Action2 requires call(java.lang.Object, java.lang.Object)
io.mpreg.api.workflow.Methods$Action3 extends java.io.Serializable
io.mpreg.api.workflow.Methods$Action3 is extensible
io.mpreg.api.workflow.Methods$Action3 is public abstract static interface<A,B,C>
io.mpreg.api.workflow.Methods$Action3 method call(A, B, C) throws (java.lang.Exception) public void
io.mpreg.api.workflow.Methods$Action3 requires call(java.lang.Object, java.lang.Object, java.lang.Object)
io.mpreg.api.workflow.Methods$Action4 extends java.io.Serializable
io.mpreg.api.workflow.Methods$Action4 is extensible
io.mpreg.api.workflow.Methods$Action4 is public abstract static interface<A,B,C,D>
io.mpreg.api.workflow.Methods$Action4 method call(A, B, C, D) throws (java.lang.Exception) public void
io.mpreg.api.workflow.Methods$Action4 requires call(java.lang.Object, java.lang.Object, java.lang.Object, java.lang.Object)
io.mpreg.api.workflow.Methods$Function0 extends java.io.Serializable
io.mpreg.api.workflow.Methods$Function0 is extensible
io.mpreg.api.workflow.Methods$Function0 is public abstract static interface<R>
io.mpreg.api.workflow.Methods$Function0 method call() throws (java.lang.Exception) public R
io.mpreg.api.workflow.Methods$Function0 requires call()
io.mpreg.api.workflow.Methods$Function1 extends java.io.Serializable
io.mpreg.api.workflow.Methods$Function1 is extensible
io.mpreg.api.workflow.Methods$Function1 is public abstract static interface<A,R>
io.mpreg.api.workflow.Methods$Function1 method call(A) throws (java.lang.Exception) public R
io.mpreg.api.workflow.Methods$Function1 requires call(java.lang.Object)
io.mpreg.api.workflow.Methods$Function2 extends java.io.Serializable
io.mpreg.api.workflow.Methods$Function2 is extensible
io.mpreg.api.workflow.Methods$Function2 is public abstract static interface<A,B,R>
io.mpreg.api.workflow.Methods$Function2 method call(A, B) throws (java.lang.Exception) public R
io.mpreg.api.workflow.Methods$Function2 requires call(java.lang.Object, java.lang.Object)
io.mpreg.api.workflow.Methods$Function3 extends java.io.Serializable
io.mpreg.api.workflow.Methods$Function3 is extensible
io.mpreg.api.workflow.Methods$Function3 is public abstract static interface<A,B,C,R>
io.mpreg.api.workflow.Methods$Function3 method call(A, B, C) throws (java.lang.Exception) public R
io.mpreg.api.workflow.Methods$Function3 requires call(java.lang.Object, java.lang.Object, java.lang.Object)
io.mpreg.api.workflow.Methods$Function4 extends java.io.Serializable
io.mpreg.api.workflow.Methods$Function4 is extensible
io.mpreg.api.workflow.Methods$Function4 is public abstract static interface<A,B,C,D,R>
io.mpreg.api.workflow.Methods$Function4 method call(A, B, C, D) throws (java.lang.Exception) public R
io.mpreg.api.workflow.Methods$Function4 requires call(java.lang.Object, java.lang.Object, java.lang.Object, java.lang.Object)
io.mpreg.api.workflow.Signal constructor (java.lang.String, java.lang.Class<T>) public
io.mpreg.api.workflow.Signal extends java.lang.Record
io.mpreg.api.workflow.Signal field FIELDS public static final java.lang.String = fields
io.mpreg.api.workflow.Signal field JSON public static final java.lang.String = json
io.mpreg.api.workflow.Signal is public final record<T>
io.mpreg.api.workflow.Signal method checkName(java.lang.String, java.lang.String) public static void
io.mpreg.api.workflow.Signal method equals(java.lang.Object) public boolean
io.mpreg.api.workflow.Signal method hashCode() public int
io.mpreg.api.workflow.Signal method name() public java.lang.String
io.mpreg.api.workflow.Signal method of(java.lang.String, java.lang.Class<T>) public static io.mpreg.api.workflow.Signal<T>
io.mpreg.api.workflow.Signal method toString() public java.lang.String
io.mpreg.api.workflow.Signal method type() public java.lang.Class<T>
io.mpreg.api.workflow.Step extends io.mpreg.api.workflow.Input<T>
io.mpreg.api.workflow.Step is public final class<T>
io.mpreg.api.workflow.Step method after(io.mpreg.api.workflow.Step<?>[]) varargs public io.mpreg.api.workflow.Step<T>
io.mpreg.api.workflow.Step method delay(java.time.Duration) public io.mpreg.api.workflow.Step<T>
io.mpreg.api.workflow.Step method name() public java.lang.String
io.mpreg.api.workflow.Step method retry(io.mpreg.api.workflow.Retry) public io.mpreg.api.workflow.Step<T>
io.mpreg.api.workflow.Step method timeout(java.time.Duration) public io.mpreg.api.workflow.Step<T>
io.mpreg.api.workflow.Step method undo(io.mpreg.api.workflow.Methods$Action1<A>, A) public io.mpreg.api.workflow.Step<T>
io.mpreg.api.workflow.Step method undo(io.mpreg.api.workflow.Methods$Action1<A>, io.mpreg.api.workflow.Input<A>) public io.mpreg.api.workflow.Step<T>
io.mpreg.api.workflow.Step method undo(io.mpreg.api.workflow.Methods$Action1<T>) public io.mpreg.api.workflow.Step<T>
io.mpreg.api.workflow.Step method undo(io.mpreg.api.workflow.Methods$Action2<A, B>, io.mpreg.api.workflow.Input<A>, io.mpreg.api.workflow.Input<B>) public io.mpreg.api.workflow.Step<T>
io.mpreg.api.workflow.Step method when(io.mpreg.api.workflow.Input<V>, V) public io.mpreg.api.workflow.Step<T>
io.mpreg.api.workflow.Step method when(io.mpreg.api.workflow.Input<V>, io.mpreg.api.rpc.EventDependency$Operator, V) public io.mpreg.api.workflow.Step<T>
io.mpreg.api.workflow.WorkflowClient constructor (io.mpreg.api.rpc.RpcClient) public
io.mpreg.api.workflow.WorkflowClient extends java.lang.Object
io.mpreg.api.workflow.WorkflowClient is public final class
io.mpreg.api.workflow.WorkflowClient method define(java.lang.String, java.lang.String) public io.mpreg.api.workflow.Flow
io.mpreg.api.workflow.WorkflowClient method signal(java.lang.String, io.mpreg.api.workflow.Signal<T>, T) public boolean
io.mpreg.api.workflow.WorkflowInfo constructor (java.lang.String, io.mpreg.api.workflow.WorkflowState, boolean, java.util.List<java.lang.String>, java.lang.String, java.lang.String, java.time.Instant, java.util.Optional<java.time.Instant>, java.util.Optional<java.lang.String>) public
io.mpreg.api.workflow.WorkflowInfo method kind() public java.util.Optional<java.lang.String>
io.mpreg.api.workflow.WorkflowPage constructor (java.util.List<io.mpreg.api.workflow.WorkflowInfo>, java.util.Optional<java.lang.String>, java.util.Map<io.mpreg.api.workflow.WorkflowState, java.lang.Long>, long, java.util.List<java.lang.String>, java.util.Map<java.lang.String, java.lang.Long>) public
io.mpreg.api.workflow.WorkflowPage method kinds() public java.util.Map<java.lang.String, java.lang.Long>
io.mpreg.api.workflow.WorkflowQuery constructor (java.util.Optional<io.mpreg.api.workflow.WorkflowState>, boolean, int, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, java.util.Optional<java.time.Instant>, java.util.Optional<java.time.Instant>) public
io.mpreg.api.workflow.WorkflowQuery method from() public java.util.Optional<java.time.Instant>
io.mpreg.api.workflow.WorkflowQuery method from(java.time.Instant) public io.mpreg.api.workflow.WorkflowQuery
io.mpreg.api.workflow.WorkflowQuery method isSearch() public boolean
io.mpreg.api.workflow.WorkflowQuery method kind() public java.util.Optional<java.lang.String>
io.mpreg.api.workflow.WorkflowQuery method kind(java.lang.String) public io.mpreg.api.workflow.WorkflowQuery
io.mpreg.api.workflow.WorkflowQuery method until() public java.util.Optional<java.time.Instant>
io.mpreg.api.workflow.WorkflowQuery method until(java.time.Instant) public io.mpreg.api.workflow.WorkflowQuery
io.mpreg.api.workflow.WorkflowStatus method withCalls(java.util.function.UnaryOperator<io.mpreg.api.workflow.WorkflowStatus$Call>) public io.mpreg.api.workflow.WorkflowStatus
io.mpreg.api.workflow.WorkflowStatus$Call constructor (java.lang.String, io.mpreg.api.workflow.WorkflowStatus$CallState, int, boolean, java.util.Optional<java.lang.String>, java.util.Optional<java.time.Instant>, boolean, java.util.List<io.mpreg.api.workflow.WorkflowStatus$Try>, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>) public
io.mpreg.api.workflow.WorkflowStatus$Call method arguments() public java.util.Optional<java.lang.String>
io.mpreg.api.workflow.WorkflowStatus$Call method inDoubt() public boolean
io.mpreg.api.workflow.WorkflowStatus$Call method result() public java.util.Optional<java.lang.String>
io.mpreg.api.workflow.WorkflowStatus$Call method tries() public java.util.List<io.mpreg.api.workflow.WorkflowStatus$Try>
io.mpreg.api.workflow.WorkflowStatus$Call method withDetails(java.util.List<io.mpreg.api.workflow.WorkflowStatus$Try>, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>) public io.mpreg.api.workflow.WorkflowStatus$Call
io.mpreg.api.workflow.WorkflowStatus$Step constructor (java.lang.String, int, java.util.List<java.lang.String>, java.util.List<java.lang.String>, io.mpreg.api.workflow.WorkflowStatus$Call, java.util.Optional<io.mpreg.api.workflow.WorkflowStatus$Call>, java.util.List<io.mpreg.api.workflow.WorkflowStatus$Wait>) public
io.mpreg.api.workflow.WorkflowStatus$Step method waits() public java.util.List<io.mpreg.api.workflow.WorkflowStatus$Wait>
io.mpreg.api.workflow.WorkflowStatus$Step method withCalls(io.mpreg.api.workflow.WorkflowStatus$Call, java.util.Optional<io.mpreg.api.workflow.WorkflowStatus$Call>) public io.mpreg.api.workflow.WorkflowStatus$Step
io.mpreg.api.workflow.WorkflowStatus$Try constructor (java.time.Instant, java.util.Optional<java.time.Instant>, java.lang.String, java.util.Optional<java.lang.String>) public
io.mpreg.api.workflow.WorkflowStatus$Try extends java.lang.Record
io.mpreg.api.workflow.WorkflowStatus$Try is public static final record
io.mpreg.api.workflow.WorkflowStatus$Try method endedAt() public java.util.Optional<java.time.Instant>
io.mpreg.api.workflow.WorkflowStatus$Try method equals(java.lang.Object) public boolean
io.mpreg.api.workflow.WorkflowStatus$Try method error() public java.util.Optional<java.lang.String>
io.mpreg.api.workflow.WorkflowStatus$Try method hashCode() public int
io.mpreg.api.workflow.WorkflowStatus$Try method node() public java.lang.String
io.mpreg.api.workflow.WorkflowStatus$Try method startedAt() public java.time.Instant
io.mpreg.api.workflow.WorkflowStatus$Try method toString() public java.lang.String
io.mpreg.api.workflow.WorkflowStatus$Wait constructor (java.lang.String, boolean, boolean, java.util.Optional<java.time.Instant>, java.util.Optional<java.time.Instant>, java.util.Optional<java.lang.String>, java.util.List<java.lang.String>) public
io.mpreg.api.workflow.WorkflowStatus$Wait extends java.lang.Record
io.mpreg.api.workflow.WorkflowStatus$Wait is public static final record
io.mpreg.api.workflow.WorkflowStatus$Wait method endedAt() public java.util.Optional<java.time.Instant>
io.mpreg.api.workflow.WorkflowStatus$Wait method equals(java.lang.Object) public boolean
io.mpreg.api.workflow.WorkflowStatus$Wait method fields() public java.util.List<java.lang.String>
io.mpreg.api.workflow.WorkflowStatus$Wait method hashCode() public int
io.mpreg.api.workflow.WorkflowStatus$Wait method messageId() public java.util.Optional<java.lang.String>
io.mpreg.api.workflow.WorkflowStatus$Wait method name() public java.lang.String
io.mpreg.api.workflow.WorkflowStatus$Wait method open() public boolean
io.mpreg.api.workflow.WorkflowStatus$Wait method signal() public boolean
io.mpreg.api.workflow.WorkflowStatus$Wait method toString() public java.lang.String
io.mpreg.api.workflow.WorkflowStatus$Wait method until() public java.util.Optional<java.time.Instant>
io.mpreg.client.ClientThreads method own(java.lang.String, int) public static io.mpreg.client.ClientThreads
io.mpreg.client.MonitorLoop constructor (java.lang.String, java.lang.String, io.mpreg.client.MonitorLoop$Source, io.mpreg.client.ClientThreads, java.util.concurrent.Executor, io.mpreg.wire.monitor.MonitorReport$Receiver) public
io.mpreg.client.MonitorLoop extends java.lang.Object
io.mpreg.client.MonitorLoop field INTERVAL public static final java.time.Duration
io.mpreg.client.MonitorLoop is public final class
io.mpreg.client.MonitorLoop method start() public void
io.mpreg.client.MonitorLoop method stop() public void
io.mpreg.client.MonitorLoop method to(java.util.function.Supplier<java.util.Optional<io.mpreg.api.MpregClient>>) public static io.mpreg.wire.monitor.MonitorReport$Receiver
io.mpreg.client.MonitorLoop$Source extends io.mpreg.api.monitor.ApplicationMonitor
io.mpreg.client.MonitorLoop$Source is extensible
io.mpreg.client.MonitorLoop$Source is public abstract static interface
io.mpreg.client.MonitorLoop$Source method outbox() public java.util.Optional<io.mpreg.wire.monitor.OutboxState>
io.mpreg.client.MonitorLoop$Source method receivers() public java.util.Optional<java.util.List<io.mpreg.wire.monitor.ReceiverReport>>
io.mpreg.client.MonitorLoop$Source method retry(io.mpreg.wire.monitor.MonitorReport$Retry) public void
io.mpreg.client.Receiver extends java.lang.Object
io.mpreg.client.Receiver field MAX_EXCUSES public static final int = 20
io.mpreg.client.Receiver is public final class
io.mpreg.client.Receiver method callBegins() public void
io.mpreg.client.Receiver method callReturned() public void
io.mpreg.client.Receiver method ended(java.lang.String) public void
io.mpreg.client.Receiver method excuses(io.mpreg.api.Ulid, java.lang.Throwable) public boolean
io.mpreg.client.Receiver method failed(java.lang.Throwable) public void
io.mpreg.client.Receiver method failing(java.lang.String) public void
io.mpreg.client.Receiver method hasFailed() public boolean
io.mpreg.client.Receiver method maxRunTime(java.time.Duration) public void
io.mpreg.client.Receiver method name() public java.lang.String
io.mpreg.client.Receiver method pause(java.lang.String, java.lang.String) public java.time.Duration
io.mpreg.client.Receiver method registered() public void
io.mpreg.client.Receiver method remove() public void
io.mpreg.client.Receiver method waiting(java.lang.String) public void
io.mpreg.client.Receiver method worked() public void
io.mpreg.client.Receiver$Kind extends java.lang.Enum<io.mpreg.client.Receiver$Kind>
io.mpreg.client.Receiver$Kind field CONSUMER public static final io.mpreg.client.Receiver$Kind
io.mpreg.client.Receiver$Kind field FUNCTION public static final io.mpreg.client.Receiver$Kind
io.mpreg.client.Receiver$Kind field INCOMING_CHANNEL public static final io.mpreg.client.Receiver$Kind
io.mpreg.client.Receiver$Kind field LEADER public static final io.mpreg.client.Receiver$Kind
io.mpreg.client.Receiver$Kind field LISTENER public static final io.mpreg.client.Receiver$Kind
io.mpreg.client.Receiver$Kind field MESSAGE_DRIVEN_BEAN public static final io.mpreg.client.Receiver$Kind
io.mpreg.client.Receiver$Kind field OBSERVER public static final io.mpreg.client.Receiver$Kind
io.mpreg.client.Receiver$Kind field OUTGOING_CHANNEL public static final io.mpreg.client.Receiver$Kind
io.mpreg.client.Receiver$Kind field SCHEDULE public static final io.mpreg.client.Receiver$Kind
io.mpreg.client.Receiver$Kind field SUBSCRIBER public static final io.mpreg.client.Receiver$Kind
io.mpreg.client.Receiver$Kind is enum
io.mpreg.client.Receiver$Kind method label() public java.lang.String
io.mpreg.client.Receiver$Kind method valueOf(java.lang.String) public static io.mpreg.client.Receiver$Kind
io.mpreg.client.Receiver$Kind method values() public static io.mpreg.client.Receiver$Kind[]
io.mpreg.client.Receivers constructor () public
io.mpreg.client.Receivers extends java.lang.AutoCloseable
io.mpreg.client.Receivers extends java.lang.Object
io.mpreg.client.Receivers is public final class
io.mpreg.client.Receivers method add(io.mpreg.client.Receiver$Kind, java.lang.String) public io.mpreg.client.Receiver
io.mpreg.client.Receivers method close() public void
io.mpreg.client.Receivers method reports() public java.util.List<io.mpreg.wire.monitor.ReceiverReport>
io.mpreg.client.Receivers method start(java.lang.String, io.mpreg.client.ClientThreads, java.util.function.Supplier<java.util.Optional<io.mpreg.api.MpregClient>>) public void
io.mpreg.client.Receivers method useClock(io.mpreg.client.ClientThreads) public void

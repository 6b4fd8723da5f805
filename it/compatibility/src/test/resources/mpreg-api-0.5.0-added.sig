io.mpreg.api.MpregClient method edition() public io.mpreg.api.edition.Edition
io.mpreg.api.cache.GuardedRegions method application(java.lang.String) public static java.util.Optional<java.lang.String>
io.mpreg.api.codec.ApplicationCodec$Unbound method edition() public io.mpreg.api.edition.Edition
io.mpreg.api.codec.ApplicationCodec$Unbound method fields(java.lang.Class<?>) public java.util.Optional<java.util.List<io.mpreg.api.codec.WrittenField>>
io.mpreg.api.codec.Codecs method inEdition(io.mpreg.api.codec.ApplicationCodec, io.mpreg.api.edition.Edition) public static io.mpreg.api.codec.ApplicationCodec
io.mpreg.api.codec.Compatibility field V0_3 public static final io.mpreg.api.codec.Compatibility
io.mpreg.api.codec.Compatibility field V0_5 public static final io.mpreg.api.codec.Compatibility
io.mpreg.api.codec.Compatibility method number() public java.lang.String
io.mpreg.api.codec.Compatibility method oldestFirst() public static java.util.List<io.mpreg.api.codec.Compatibility>
io.mpreg.api.codec.ValueCodec method edition() public io.mpreg.api.edition.Edition
io.mpreg.api.codec.ValueCodec method fields(java.lang.Class<?>) public java.util.Optional<java.util.List<io.mpreg.api.codec.WrittenField>>
io.mpreg.api.codec.WrittenField constructor (java.lang.String, java.lang.String, boolean, java.util.function.Function<java.lang.Object, io.mpreg.api.Payload>) public
io.mpreg.api.codec.WrittenField extends java.lang.Record
io.mpreg.api.codec.WrittenField is public final record
io.mpreg.api.codec.WrittenField method accessor() public java.lang.String
io.mpreg.api.codec.WrittenField method converted() public boolean
io.mpreg.api.codec.WrittenField method equals(java.lang.Object) public boolean
io.mpreg.api.codec.WrittenField method hashCode() public int
io.mpreg.api.codec.WrittenField method name() public java.lang.String
io.mpreg.api.codec.WrittenField method toString() public java.lang.String
io.mpreg.api.codec.WrittenField method writer() public java.util.function.Function<java.lang.Object, io.mpreg.api.Payload>
io.mpreg.api.codec.jsonb.JsonbCodec method fields(java.lang.Class<?>) public java.util.Optional<java.util.List<io.mpreg.api.codec.WrittenField>>
io.mpreg.api.edition.Edition extends java.lang.Object
io.mpreg.api.edition.Edition field DEFAULT public static final io.mpreg.api.edition.Edition
io.mpreg.api.edition.Edition is public final class
io.mpreg.api.edition.Edition method application(java.lang.String) public java.lang.String
io.mpreg.api.edition.Edition method equals(java.lang.Object) public boolean
io.mpreg.api.edition.Edition method has(io.mpreg.api.edition.EditionOption) public boolean
io.mpreg.api.edition.Edition method hashCode() public int
io.mpreg.api.edition.Edition method keys() public static java.util.List<java.lang.String>
io.mpreg.api.edition.Edition method of(io.mpreg.api.codec.Compatibility) public static io.mpreg.api.edition.Edition
io.mpreg.api.edition.Edition method of(java.lang.String) public static io.mpreg.api.edition.Edition
io.mpreg.api.edition.Edition method ofProcess() public static io.mpreg.api.edition.Edition
io.mpreg.api.edition.Edition method read(java.util.function.Function<java.lang.String, java.util.Optional<java.lang.String>>) public static io.mpreg.api.edition.Edition
io.mpreg.api.edition.Edition method region(java.lang.String) public java.lang.String
io.mpreg.api.edition.Edition method release() public io.mpreg.api.codec.Compatibility
io.mpreg.api.edition.Edition method toString() public java.lang.String
io.mpreg.api.edition.Edition method value(io.mpreg.api.edition.EditionOption) public java.lang.String
io.mpreg.api.edition.Edition method with(io.mpreg.api.edition.EditionOption, java.lang.String) public io.mpreg.api.edition.Edition
io.mpreg.api.edition.EditionOption extends java.lang.Enum<io.mpreg.api.edition.EditionOption>
io.mpreg.api.edition.EditionOption field CACHE_TYPE_CHECK public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field DASH_STREAMS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field DECLARED_RECEIVERS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field DEV_DEFAULTS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field DURABLE_TRANSACTIONS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field FREE_FAILURES public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field GUARDED_REGIONS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field HOLD_WHILE_POLLING public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field KEEP_RESULTS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field LONG_RETRIES public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field NAMES_YIELD public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field ONE_EVENT_EACH public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field PLAIN_SPAN_NAMES public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field PRIVATE_FUNCTIONS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field RETRY_CAUSES public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field RETRY_WITHDRAWS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field ROLLBACK_BACKOFF public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field SIGNAL_IDS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field STEP_TIMEOUTS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field STRICT_CHECKS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field STRICT_COMMANDS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field STRICT_FLOWS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field STRICT_IDS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field TEST_FAILURES public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field TEST_PERSISTENCE public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field TEST_TRANSACTIONS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field TEXT_PLACEHOLDERS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field TIMES_FROM_SEND public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field TRANSACTIONS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field TYPED_PAYLOADS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field TYPED_REFERENCES public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field UNDO_ON_PURPOSE public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field UNREADABLE_WAITS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field VALIDATION_ABORTS public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field VALIDATION_REFUSES public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption field VERSIONLESS_NAME public static final io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption is enum
io.mpreg.api.edition.EditionOption method defaultIn(io.mpreg.api.codec.Compatibility) public java.lang.String
io.mpreg.api.edition.EditionOption method key() public java.lang.String
io.mpreg.api.edition.EditionOption method valueOf(java.lang.String) public static io.mpreg.api.edition.EditionOption
io.mpreg.api.edition.EditionOption method values() public static io.mpreg.api.edition.EditionOption[]
io.mpreg.api.queue.Delivery method nack(io.mpreg.api.queue.Refusal, io.mpreg.api.queue.ExceptionText) public java.util.concurrent.CompletionStage<java.lang.Boolean>
io.mpreg.api.queue.ExceptionText constructor (java.lang.String, java.lang.String) public
io.mpreg.api.queue.ExceptionText extends java.lang.Record
io.mpreg.api.queue.ExceptionText is public final record
io.mpreg.api.queue.ExceptionText method equals(java.lang.Object) public boolean
io.mpreg.api.queue.ExceptionText method hashCode() public int
io.mpreg.api.queue.ExceptionText method of(java.lang.Throwable) public static io.mpreg.api.queue.ExceptionText
io.mpreg.api.queue.ExceptionText method stack() public java.lang.String
io.mpreg.api.queue.ExceptionText method toString() public java.lang.String
io.mpreg.api.queue.ExceptionText method type() public java.lang.String
io.mpreg.api.queue.MpregBatch extends java.lang.annotation.Annotation
io.mpreg.api.queue.MpregBatch has @java.lang.annotation.Documented()
io.mpreg.api.queue.MpregBatch has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.queue.MpregBatch has @java.lang.annotation.Target({METHOD})
io.mpreg.api.queue.MpregBatch is extensible
io.mpreg.api.queue.MpregBatch is public abstract @interface
io.mpreg.api.queue.MpregBatch method value() public int default [100]
io.mpreg.api.queue.QueueClient method deadLetterException(java.lang.String, io.mpreg.api.Ulid) public java.util.Optional<io.mpreg.api.queue.ExceptionText>
io.mpreg.api.queue.Refusal method postpone(java.time.Duration, java.lang.String) public static io.mpreg.api.queue.Refusal
io.mpreg.api.rpc.CommandOutcome$Error field NOT_DONE public static final java.lang.String = mpreg.NotDone
io.mpreg.api.rpc.FunctionSpec constructor (java.lang.String, java.util.Optional<java.lang.String>, java.lang.String, java.util.Set<java.lang.String>, java.util.Set<java.lang.String>, boolean, int, java.lang.String, java.util.Map<java.lang.String, java.lang.String>, java.lang.String, java.util.Optional<io.mpreg.api.rpc.Cacheability>, java.util.List<java.lang.String>, java.util.Optional<java.lang.String>, boolean) public
io.mpreg.api.rpc.FunctionSpec method exported() public boolean
io.mpreg.api.rpc.FunctionSpec method exported(boolean) public io.mpreg.api.rpc.FunctionSpec
io.mpreg.api.rpc.MpregExport extends java.lang.annotation.Annotation
io.mpreg.api.rpc.MpregExport has @java.lang.annotation.Documented()
io.mpreg.api.rpc.MpregExport has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.rpc.MpregExport has @java.lang.annotation.Target({METHOD, TYPE})
io.mpreg.api.rpc.MpregExport is extensible
io.mpreg.api.rpc.MpregExport is public abstract @interface
io.mpreg.api.rpc.MpregTouches extends java.lang.annotation.Annotation
io.mpreg.api.rpc.MpregTouches has @java.lang.annotation.Documented()
io.mpreg.api.rpc.MpregTouches has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.rpc.MpregTouches has @java.lang.annotation.Target({METHOD})
io.mpreg.api.rpc.MpregTouches is extensible
io.mpreg.api.rpc.MpregTouches is public abstract @interface
io.mpreg.api.rpc.MpregTouches method value() public io.mpreg.api.rpc.MpregTouches$Scope
io.mpreg.api.rpc.MpregTouches requires value()
io.mpreg.api.rpc.MpregTouches$Scope extends java.lang.Enum<io.mpreg.api.rpc.MpregTouches$Scope>
io.mpreg.api.rpc.MpregTouches$Scope field DATABASE public static final io.mpreg.api.rpc.MpregTouches$Scope
io.mpreg.api.rpc.MpregTouches$Scope field NOTHING public static final io.mpreg.api.rpc.MpregTouches$Scope
io.mpreg.api.rpc.MpregTouches$Scope is enum
io.mpreg.api.rpc.MpregTouches$Scope method valueOf(java.lang.String) public static io.mpreg.api.rpc.MpregTouches$Scope
io.mpreg.api.rpc.MpregTouches$Scope method values() public static io.mpreg.api.rpc.MpregTouches$Scope[]
io.mpreg.api.rpc.RpcClient method decide(java.lang.String, io.mpreg.api.workflow.Decision) public boolean
io.mpreg.api.rpc.RpcClient method decideAll(io.mpreg.api.workflow.WorkflowQuery, io.mpreg.api.workflow.Decision) public io.mpreg.api.workflow.DecisionTally
io.mpreg.api.rpc.RpcClient method overview(io.mpreg.api.workflow.WorkflowQuery, io.mpreg.api.workflow.StopCause[]) varargs public io.mpreg.api.workflow.WorkflowOverview
io.mpreg.api.rpc.RpcClient method report(java.lang.String) public java.util.Optional<io.mpreg.api.workflow.WorkflowReport>
io.mpreg.api.rpc.RpcClient method signal(java.lang.String, java.lang.String, java.lang.Object, java.lang.String) public boolean
io.mpreg.api.rpc.RpcResult method stepsDone() public java.util.List<java.lang.String>
io.mpreg.api.rpc.RpcResult method stepsUnknown() public java.util.List<java.lang.String>
io.mpreg.api.workflow.Decision constructor (io.mpreg.api.workflow.Decision$Kind, java.lang.String, boolean, java.lang.Object, java.util.Optional<java.util.List<java.lang.Object>>, java.util.Map<java.lang.String, java.lang.Object>) public
io.mpreg.api.workflow.Decision extends java.lang.Record
io.mpreg.api.workflow.Decision is public final record
io.mpreg.api.workflow.Decision method args() public java.util.Optional<java.util.List<java.lang.Object>>
io.mpreg.api.workflow.Decision method argument(java.lang.String, int, java.lang.Object) public static io.mpreg.api.workflow.Decision
io.mpreg.api.workflow.Decision method argument(java.lang.String, java.lang.String, java.lang.Object) public static io.mpreg.api.workflow.Decision
io.mpreg.api.workflow.Decision method arguments(java.lang.String, java.lang.Object[]) varargs public static io.mpreg.api.workflow.Decision
io.mpreg.api.workflow.Decision method compensation() public boolean
io.mpreg.api.workflow.Decision method done(java.lang.String, java.lang.Object) public static io.mpreg.api.workflow.Decision
io.mpreg.api.workflow.Decision method equals(java.lang.Object) public boolean
io.mpreg.api.workflow.Decision method forCompensation() public io.mpreg.api.workflow.Decision
io.mpreg.api.workflow.Decision method hashCode() public int
io.mpreg.api.workflow.Decision method kind() public io.mpreg.api.workflow.Decision$Kind
io.mpreg.api.workflow.Decision method notDone(java.lang.String) public static io.mpreg.api.workflow.Decision
io.mpreg.api.workflow.Decision method setArgs() public java.util.Map<java.lang.String, java.lang.Object>
io.mpreg.api.workflow.Decision method skip(java.lang.String) public static io.mpreg.api.workflow.Decision
io.mpreg.api.workflow.Decision method step() public java.lang.String
io.mpreg.api.workflow.Decision method toString() public java.lang.String
io.mpreg.api.workflow.Decision method tryNow() public static io.mpreg.api.workflow.Decision
io.mpreg.api.workflow.Decision method value() public java.lang.Object
io.mpreg.api.workflow.Decision$Kind extends java.lang.Enum<io.mpreg.api.workflow.Decision$Kind>
io.mpreg.api.workflow.Decision$Kind field DONE public static final io.mpreg.api.workflow.Decision$Kind
io.mpreg.api.workflow.Decision$Kind field EDIT public static final io.mpreg.api.workflow.Decision$Kind
io.mpreg.api.workflow.Decision$Kind field NOT_DONE public static final io.mpreg.api.workflow.Decision$Kind
io.mpreg.api.workflow.Decision$Kind field SKIP public static final io.mpreg.api.workflow.Decision$Kind
io.mpreg.api.workflow.Decision$Kind field TRY_NOW public static final io.mpreg.api.workflow.Decision$Kind
io.mpreg.api.workflow.Decision$Kind is enum
io.mpreg.api.workflow.Decision$Kind method valueOf(java.lang.String) public static io.mpreg.api.workflow.Decision$Kind
io.mpreg.api.workflow.Decision$Kind method values() public static io.mpreg.api.workflow.Decision$Kind[]
io.mpreg.api.workflow.DecisionTally constructor (int, int, java.util.List<io.mpreg.api.workflow.DecisionTally$Refusal>, java.util.Optional<java.lang.String>, java.util.List<java.lang.String>) public
io.mpreg.api.workflow.DecisionTally extends java.lang.Record
io.mpreg.api.workflow.DecisionTally is public final record
io.mpreg.api.workflow.DecisionTally method done() public int
io.mpreg.api.workflow.DecisionTally method equals(java.lang.Object) public boolean
io.mpreg.api.workflow.DecisionTally method hashCode() public int
io.mpreg.api.workflow.DecisionTally method missing() public java.util.List<java.lang.String>
io.mpreg.api.workflow.DecisionTally method next() public java.util.Optional<java.lang.String>
io.mpreg.api.workflow.DecisionTally method refusals() public java.util.List<io.mpreg.api.workflow.DecisionTally$Refusal>
io.mpreg.api.workflow.DecisionTally method refused() public int
io.mpreg.api.workflow.DecisionTally method toString() public java.lang.String
io.mpreg.api.workflow.DecisionTally$Refusal constructor (java.lang.String, java.lang.String, java.lang.String) public
io.mpreg.api.workflow.DecisionTally$Refusal extends java.lang.Record
io.mpreg.api.workflow.DecisionTally$Refusal is public static final record
io.mpreg.api.workflow.DecisionTally$Refusal method code() public java.lang.String
io.mpreg.api.workflow.DecisionTally$Refusal method equals(java.lang.Object) public boolean
io.mpreg.api.workflow.DecisionTally$Refusal method hashCode() public int
io.mpreg.api.workflow.DecisionTally$Refusal method message() public java.lang.String
io.mpreg.api.workflow.DecisionTally$Refusal method requestId() public java.lang.String
io.mpreg.api.workflow.DecisionTally$Refusal method toString() public java.lang.String
io.mpreg.api.workflow.Flow method discard() public void
io.mpreg.api.workflow.StopCause extends java.lang.Enum<io.mpreg.api.workflow.StopCause>
io.mpreg.api.workflow.StopCause field BROKEN public static final io.mpreg.api.workflow.StopCause
io.mpreg.api.workflow.StopCause field CANCELLED public static final io.mpreg.api.workflow.StopCause
io.mpreg.api.workflow.StopCause field DECLINED public static final io.mpreg.api.workflow.StopCause
io.mpreg.api.workflow.StopCause field EXPIRED public static final io.mpreg.api.workflow.StopCause
io.mpreg.api.workflow.StopCause is enum
io.mpreg.api.workflow.StopCause method valueOf(java.lang.String) public static io.mpreg.api.workflow.StopCause
io.mpreg.api.workflow.StopCause method values() public static io.mpreg.api.workflow.StopCause[]
io.mpreg.api.workflow.WorkflowClient method signal(java.lang.String, io.mpreg.api.workflow.Signal<T>, T, java.lang.String) public boolean
io.mpreg.api.workflow.WorkflowOverview constructor (io.mpreg.api.workflow.WorkflowPage, java.util.Map<java.lang.String, io.mpreg.api.workflow.StopCause>, java.util.Map<io.mpreg.api.workflow.StopCause, java.lang.Long>) public
io.mpreg.api.workflow.WorkflowOverview extends java.lang.Record
io.mpreg.api.workflow.WorkflowOverview is public final record
io.mpreg.api.workflow.WorkflowOverview method byCause() public java.util.Map<io.mpreg.api.workflow.StopCause, java.lang.Long>
io.mpreg.api.workflow.WorkflowOverview method causes() public java.util.Map<java.lang.String, io.mpreg.api.workflow.StopCause>
io.mpreg.api.workflow.WorkflowOverview method equals(java.lang.Object) public boolean
io.mpreg.api.workflow.WorkflowOverview method hashCode() public int
io.mpreg.api.workflow.WorkflowOverview method page() public io.mpreg.api.workflow.WorkflowPage
io.mpreg.api.workflow.WorkflowOverview method toString() public java.lang.String
io.mpreg.api.workflow.WorkflowReport constructor (io.mpreg.api.workflow.WorkflowStatus, java.util.Optional<io.mpreg.api.workflow.StopCause>, java.util.List<java.lang.String>, java.util.List<java.lang.String>, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, java.util.List<io.mpreg.api.workflow.WorkflowReport$NextTry>) public
io.mpreg.api.workflow.WorkflowReport extends java.lang.Record
io.mpreg.api.workflow.WorkflowReport is public final record
io.mpreg.api.workflow.WorkflowReport method awaitsVerdict() public java.util.List<java.lang.String>
io.mpreg.api.workflow.WorkflowReport method cause() public java.util.Optional<io.mpreg.api.workflow.StopCause>
io.mpreg.api.workflow.WorkflowReport method equals(java.lang.Object) public boolean
io.mpreg.api.workflow.WorkflowReport method hashCode() public int
io.mpreg.api.workflow.WorkflowReport method nextTries() public java.util.List<io.mpreg.api.workflow.WorkflowReport$NextTry>
io.mpreg.api.workflow.WorkflowReport method remedy() public java.util.Optional<java.lang.String>
io.mpreg.api.workflow.WorkflowReport method status() public io.mpreg.api.workflow.WorkflowStatus
io.mpreg.api.workflow.WorkflowReport method staysDone() public java.util.List<java.lang.String>
io.mpreg.api.workflow.WorkflowReport method toString() public java.lang.String
io.mpreg.api.workflow.WorkflowReport method trouble() public java.util.Optional<java.lang.String>
io.mpreg.api.workflow.WorkflowReport method withoutArguments(boolean) public io.mpreg.api.workflow.WorkflowReport
io.mpreg.api.workflow.WorkflowReport$NextTry constructor (java.lang.String, boolean, java.lang.String) public
io.mpreg.api.workflow.WorkflowReport$NextTry extends java.lang.Record
io.mpreg.api.workflow.WorkflowReport$NextTry is public static final record
io.mpreg.api.workflow.WorkflowReport$NextTry method args() public java.lang.String
io.mpreg.api.workflow.WorkflowReport$NextTry method compensation() public boolean
io.mpreg.api.workflow.WorkflowReport$NextTry method equals(java.lang.Object) public boolean
io.mpreg.api.workflow.WorkflowReport$NextTry method hashCode() public int
io.mpreg.api.workflow.WorkflowReport$NextTry method step() public java.lang.String
io.mpreg.api.workflow.WorkflowReport$NextTry method toString() public java.lang.String
io.mpreg.client.ClientThreads method upkeep(java.time.Duration, java.lang.Runnable) public java.lang.Runnable
io.mpreg.client.MpregClients method connect(io.mpreg.client.RemoteOptions, io.mpreg.api.edition.Edition) public static io.mpreg.client.RemoteMpregClient
io.mpreg.client.MpregClients method connect(io.mpreg.client.RemoteOptions, io.mpreg.client.ClientThreads, io.mpreg.api.edition.Edition) public static io.mpreg.client.RemoteMpregClient

io.mpreg.api.ErrorCode field BAD_SELECTOR public static final io.mpreg.api.ErrorCode
io.mpreg.api.ErrorCode field REGION_FULL public static final io.mpreg.api.ErrorCode
io.mpreg.api.Headers field EPOCH public static final java.lang.String = mpreg.epoch
io.mpreg.api.Headers field TYPES public static final java.lang.String = mpreg.types
io.mpreg.api.Headers method ofTyped(java.util.Map<java.lang.String, ?>) public static io.mpreg.api.Headers
io.mpreg.api.Headers method typed(java.lang.String) public java.util.Optional<java.lang.Object>
io.mpreg.api.Headers method typedValues() public java.util.Map<java.lang.String, java.lang.Object>
io.mpreg.api.Headers method withTyped(java.lang.String, java.lang.Object) public io.mpreg.api.Headers
io.mpreg.api.MpregClient method counters() public io.mpreg.api.counter.CounterClient
io.mpreg.api.MpregClient method locks() public io.mpreg.api.lock.LockClient
io.mpreg.api.MpregClient method schedules() public io.mpreg.api.schedule.ScheduleClient
io.mpreg.api.MpregRefusalException constructor (java.lang.String) protected
io.mpreg.api.MpregRefusalException constructor (java.lang.String, java.lang.String) public
io.mpreg.api.MpregRefusalException extends io.mpreg.api.MpregRpcException
io.mpreg.api.MpregRefusalException is extensible
io.mpreg.api.MpregRefusalException is public class
io.mpreg.api.MpregRefusalException method type() public java.lang.String
io.mpreg.api.MpregRpcException field UNSENDABLE_VALUE public static final java.lang.String = mpreg:unsendable-value
io.mpreg.api.MpregRpcException is public class
io.mpreg.api.MpregRpcException method type() public java.lang.String
io.mpreg.api.cache.CacheClient method apply(java.lang.String, io.mpreg.api.cache.EntryChange) public io.mpreg.api.cache.ChangeResult
io.mpreg.api.cache.CacheClient method atomic(java.lang.String, io.mpreg.api.cache.AtomicOperation, java.lang.Object, java.lang.Object, java.time.Duration) public io.mpreg.api.cache.AtomicResult
io.mpreg.api.cache.CacheClient method awaitPeers() public void
io.mpreg.api.cache.CacheClient method containsFitting(java.lang.String, java.lang.String) public boolean
io.mpreg.api.cache.CacheClient method declare(io.mpreg.api.cache.RegionSpec) public void
io.mpreg.api.cache.CacheClient method getAllFitting(java.util.Collection<java.lang.String>, java.lang.String) public java.util.Map<java.lang.String, io.mpreg.api.Value>
io.mpreg.api.cache.CacheClient method getFitting(java.lang.String, java.lang.String) public java.util.Optional<io.mpreg.api.Value>
io.mpreg.api.cache.CacheClient method increment(java.lang.String, long) public long
io.mpreg.api.cache.CacheClient method structure(java.lang.String, io.mpreg.api.cache.StructureType, java.lang.String, java.util.Map<java.lang.String, ?>, java.time.Duration) public io.mpreg.api.cache.StructureResult
io.mpreg.api.cache.CacheClient method touch(java.lang.String, java.time.Duration) public boolean
io.mpreg.api.cache.CacheStats constructor (long, long, double, long, long, long, double, long, long, long, long, long) public
io.mpreg.api.cache.CacheStats method refusals() public long
io.mpreg.api.cache.ChangeResult constructor (boolean, java.util.Optional<io.mpreg.api.Value>) public
io.mpreg.api.cache.ChangeResult extends java.lang.Record
io.mpreg.api.cache.ChangeResult is public final record
io.mpreg.api.cache.ChangeResult method applied() public boolean
io.mpreg.api.cache.ChangeResult method equals(java.lang.Object) public boolean
io.mpreg.api.cache.ChangeResult method found() public java.util.Optional<io.mpreg.api.Value>
io.mpreg.api.cache.ChangeResult method hashCode() public int
io.mpreg.api.cache.ChangeResult method toString() public java.lang.String
io.mpreg.api.cache.EntryChange constructor (io.mpreg.api.cache.EntryChange$Action, java.lang.Object, io.mpreg.api.cache.EntryChange$Condition, java.lang.Object, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>, boolean) public
io.mpreg.api.cache.EntryChange extends java.lang.Record
io.mpreg.api.cache.EntryChange is public final record
io.mpreg.api.cache.EntryChange method action() public io.mpreg.api.cache.EntryChange$Action
io.mpreg.api.cache.EntryChange method condition() public io.mpreg.api.cache.EntryChange$Condition
io.mpreg.api.cache.EntryChange method createdLifetime() public java.util.Optional<java.time.Duration>
io.mpreg.api.cache.EntryChange method createdLifetime(java.time.Duration) public io.mpreg.api.cache.EntryChange
io.mpreg.api.cache.EntryChange method equals(java.lang.Object) public boolean
io.mpreg.api.cache.EntryChange method expected() public java.lang.Object
io.mpreg.api.cache.EntryChange method hashCode() public int
io.mpreg.api.cache.EntryChange method ifAbsent() public io.mpreg.api.cache.EntryChange
io.mpreg.api.cache.EntryChange method ifEqual(java.lang.Object) public io.mpreg.api.cache.EntryChange
io.mpreg.api.cache.EntryChange method ifPresent() public io.mpreg.api.cache.EntryChange
io.mpreg.api.cache.EntryChange method keep() public static io.mpreg.api.cache.EntryChange
io.mpreg.api.cache.EntryChange method put(java.lang.Object) public static io.mpreg.api.cache.EntryChange
io.mpreg.api.cache.EntryChange method remove() public static io.mpreg.api.cache.EntryChange
io.mpreg.api.cache.EntryChange method renewed() public io.mpreg.api.cache.EntryChange
io.mpreg.api.cache.EntryChange method renews() public boolean
io.mpreg.api.cache.EntryChange method toString() public java.lang.String
io.mpreg.api.cache.EntryChange method updatedLifetime() public java.util.Optional<java.time.Duration>
io.mpreg.api.cache.EntryChange method updatedLifetime(java.time.Duration) public io.mpreg.api.cache.EntryChange
io.mpreg.api.cache.EntryChange method value() public java.lang.Object
io.mpreg.api.cache.EntryChange$Action extends java.lang.Enum<io.mpreg.api.cache.EntryChange$Action>
io.mpreg.api.cache.EntryChange$Action field KEEP public static final io.mpreg.api.cache.EntryChange$Action
io.mpreg.api.cache.EntryChange$Action field PUT public static final io.mpreg.api.cache.EntryChange$Action
io.mpreg.api.cache.EntryChange$Action field REMOVE public static final io.mpreg.api.cache.EntryChange$Action
io.mpreg.api.cache.EntryChange$Action is enum
io.mpreg.api.cache.EntryChange$Action method valueOf(java.lang.String) public static io.mpreg.api.cache.EntryChange$Action
io.mpreg.api.cache.EntryChange$Action method values() public static io.mpreg.api.cache.EntryChange$Action[]
io.mpreg.api.cache.EntryChange$Condition extends java.lang.Enum<io.mpreg.api.cache.EntryChange$Condition>
io.mpreg.api.cache.EntryChange$Condition field ABSENT public static final io.mpreg.api.cache.EntryChange$Condition
io.mpreg.api.cache.EntryChange$Condition field ANY public static final io.mpreg.api.cache.EntryChange$Condition
io.mpreg.api.cache.EntryChange$Condition field EQUAL public static final io.mpreg.api.cache.EntryChange$Condition
io.mpreg.api.cache.EntryChange$Condition field PRESENT public static final io.mpreg.api.cache.EntryChange$Condition
io.mpreg.api.cache.EntryChange$Condition is enum
io.mpreg.api.cache.EntryChange$Condition method valueOf(java.lang.String) public static io.mpreg.api.cache.EntryChange$Condition
io.mpreg.api.cache.EntryChange$Condition method values() public static io.mpreg.api.cache.EntryChange$Condition[]
io.mpreg.api.cache.EntryEvent constructor (io.mpreg.api.cache.EntryEvent$Kind, java.lang.String, java.lang.String, java.util.Optional<io.mpreg.api.Payload>, java.util.Optional<io.mpreg.api.Payload>) public
io.mpreg.api.cache.EntryEvent extends java.lang.Record
io.mpreg.api.cache.EntryEvent is public final record
io.mpreg.api.cache.EntryEvent method equals(java.lang.Object) public boolean
io.mpreg.api.cache.EntryEvent method hashCode() public int
io.mpreg.api.cache.EntryEvent method key() public java.lang.String
io.mpreg.api.cache.EntryEvent method kind() public io.mpreg.api.cache.EntryEvent$Kind
io.mpreg.api.cache.EntryEvent method of(io.mpreg.api.Message<io.mpreg.api.Payload>) public static io.mpreg.api.cache.EntryEvent
io.mpreg.api.cache.EntryEvent method oldValue() public java.util.Optional<io.mpreg.api.Payload>
io.mpreg.api.cache.EntryEvent method region() public java.lang.String
io.mpreg.api.cache.EntryEvent method subscription(java.lang.String) public static io.mpreg.api.topic.SubscriptionSpec
io.mpreg.api.cache.EntryEvent method toString() public java.lang.String
io.mpreg.api.cache.EntryEvent method value() public java.util.Optional<io.mpreg.api.Payload>
io.mpreg.api.cache.EntryEvent$Kind extends java.lang.Enum<io.mpreg.api.cache.EntryEvent$Kind>
io.mpreg.api.cache.EntryEvent$Kind field CREATED public static final io.mpreg.api.cache.EntryEvent$Kind
io.mpreg.api.cache.EntryEvent$Kind field EVICTED public static final io.mpreg.api.cache.EntryEvent$Kind
io.mpreg.api.cache.EntryEvent$Kind field EXPIRED public static final io.mpreg.api.cache.EntryEvent$Kind
io.mpreg.api.cache.EntryEvent$Kind field INVALIDATED public static final io.mpreg.api.cache.EntryEvent$Kind
io.mpreg.api.cache.EntryEvent$Kind field REMOVED public static final io.mpreg.api.cache.EntryEvent$Kind
io.mpreg.api.cache.EntryEvent$Kind field UPDATED public static final io.mpreg.api.cache.EntryEvent$Kind
io.mpreg.api.cache.EntryEvent$Kind is enum
io.mpreg.api.cache.EntryEvent$Kind method valueOf(java.lang.String) public static io.mpreg.api.cache.EntryEvent$Kind
io.mpreg.api.cache.EntryEvent$Kind method values() public static io.mpreg.api.cache.EntryEvent$Kind[]
io.mpreg.api.cache.GuardedRegions extends java.lang.Object
io.mpreg.api.cache.GuardedRegions is public final class
io.mpreg.api.cache.GuardedRegions method isGuarded(java.lang.String) public static boolean
io.mpreg.api.cache.GuardedRegions method prefix(java.lang.String) public static java.lang.String
io.mpreg.api.cache.MpregRegion extends java.lang.annotation.Annotation
io.mpreg.api.cache.MpregRegion has @java.lang.annotation.Documented()
io.mpreg.api.cache.MpregRegion has @java.lang.annotation.Repeatable(io.mpreg.api.cache.MpregRegion.List.class)
io.mpreg.api.cache.MpregRegion has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.cache.MpregRegion has @java.lang.annotation.Target({TYPE, METHOD})
io.mpreg.api.cache.MpregRegion is extensible
io.mpreg.api.cache.MpregRegion is public abstract @interface
io.mpreg.api.cache.MpregRegion method conflict() public io.mpreg.api.cache.RegionSpec$Conflict[] default [[]]
io.mpreg.api.cache.MpregRegion method maxBytes() public java.lang.String default []
io.mpreg.api.cache.MpregRegion method maxEntries() public long default [-1]
io.mpreg.api.cache.MpregRegion method maxIdle() public java.lang.String default []
io.mpreg.api.cache.MpregRegion method mode() public io.mpreg.api.cache.RegionSpec$Mode[] default [[]]
io.mpreg.api.cache.MpregRegion method name() public java.lang.String
io.mpreg.api.cache.MpregRegion method policy() public io.mpreg.api.cache.RegionSpec$Policy[] default [[]]
io.mpreg.api.cache.MpregRegion method refreshAfter() public java.lang.String default []
io.mpreg.api.cache.MpregRegion method ttl() public java.lang.String default []
io.mpreg.api.cache.MpregRegion method withoutMajority() public io.mpreg.api.cache.RegionSpec$WithoutMajority[] default [[]]
io.mpreg.api.cache.MpregRegion requires name()
io.mpreg.api.cache.MpregRegion$List extends java.lang.annotation.Annotation
io.mpreg.api.cache.MpregRegion$List has @java.lang.annotation.Documented()
io.mpreg.api.cache.MpregRegion$List has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.cache.MpregRegion$List has @java.lang.annotation.Target({TYPE, METHOD})
io.mpreg.api.cache.MpregRegion$List is extensible
io.mpreg.api.cache.MpregRegion$List is public abstract static @interface
io.mpreg.api.cache.MpregRegion$List method value() public io.mpreg.api.cache.MpregRegion[]
io.mpreg.api.cache.MpregRegion$List requires value()
io.mpreg.api.cache.RegionSpec constructor (io.mpreg.api.cache.RegionSpec$Mode, io.mpreg.api.cache.RegionSpec$Policy, java.util.OptionalLong, java.util.OptionalLong, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>, io.mpreg.api.cache.RegionSpec$Conflict, java.util.Optional<java.time.Duration>, java.util.Set<io.mpreg.api.cache.RegionSpec$Choice>, io.mpreg.api.cache.RegionSpec$WithoutMajority) public
io.mpreg.api.cache.RegionSpec method with(java.lang.String) public io.mpreg.api.cache.RegionSpec
io.mpreg.api.cache.RegionSpec method withoutMajority() public io.mpreg.api.cache.RegionSpec$WithoutMajority
io.mpreg.api.cache.RegionSpec method withoutMajority(io.mpreg.api.cache.RegionSpec$WithoutMajority) public io.mpreg.api.cache.RegionSpec
io.mpreg.api.cache.RegionSpec$Policy field NO_EVICTION public static final io.mpreg.api.cache.RegionSpec$Policy
io.mpreg.api.cache.RegionSpec$WithoutMajority extends java.lang.Enum<io.mpreg.api.cache.RegionSpec$WithoutMajority>
io.mpreg.api.cache.RegionSpec$WithoutMajority field AUTO public static final io.mpreg.api.cache.RegionSpec$WithoutMajority
io.mpreg.api.cache.RegionSpec$WithoutMajority field REFUSE public static final io.mpreg.api.cache.RegionSpec$WithoutMajority
io.mpreg.api.cache.RegionSpec$WithoutMajority field SERVE public static final io.mpreg.api.cache.RegionSpec$WithoutMajority
io.mpreg.api.cache.RegionSpec$WithoutMajority is enum
io.mpreg.api.cache.RegionSpec$WithoutMajority method valueOf(java.lang.String) public static io.mpreg.api.cache.RegionSpec$WithoutMajority
io.mpreg.api.cache.RegionSpec$WithoutMajority method values() public static io.mpreg.api.cache.RegionSpec$WithoutMajority[]
io.mpreg.api.cdi.JoinedCachedInterceptor extends java.lang.Object
io.mpreg.api.cdi.JoinedCachedInterceptor is extensible
io.mpreg.api.cdi.JoinedCachedInterceptor is public class
io.mpreg.api.cdi.ObservedConsumer extends java.lang.annotation.Annotation
io.mpreg.api.cdi.ObservedConsumer has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.cdi.ObservedConsumer has @java.lang.annotation.Target({METHOD, TYPE})
io.mpreg.api.cdi.ObservedConsumer is extensible
io.mpreg.api.cdi.ObservedConsumer is public abstract @interface
io.mpreg.api.cdi.ObservedConsumer$Literal extends io.mpreg.api.cdi.ObservedConsumer
io.mpreg.api.cdi.ObservedConsumer$Literal extends jakarta.enterprise.util.AnnotationLiteral<io.mpreg.api.cdi.ObservedConsumer>
io.mpreg.api.cdi.ObservedConsumer$Literal is public static final class
io.mpreg.api.cdi.ObservedConsumerInterceptor extends java.lang.Object
io.mpreg.api.cdi.ObservedConsumerInterceptor is extensible
io.mpreg.api.cdi.ObservedConsumerInterceptor is public class
io.mpreg.api.codec.Codecs method guarded(io.mpreg.api.codec.ValueCodec) public static io.mpreg.api.codec.ValueCodec
io.mpreg.api.codec.Codecs method keys() public static io.mpreg.api.codec.ValueCodec
io.mpreg.api.codec.MpregCodec extends java.lang.annotation.Annotation
io.mpreg.api.codec.MpregCodec has @java.lang.annotation.Documented()
io.mpreg.api.codec.MpregCodec has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.codec.MpregCodec has @java.lang.annotation.Target({TYPE, METHOD, FIELD, PARAMETER})
io.mpreg.api.codec.MpregCodec is extensible
io.mpreg.api.codec.MpregCodec is public abstract @interface
io.mpreg.api.codec.SerialFilter constructor (java.io.ObjectInputFilter, java.io.ObjectInputFilter, int, java.lang.String) public
io.mpreg.api.codec.SerialFilter extends java.io.ObjectInputFilter
io.mpreg.api.codec.SerialFilter extends java.lang.Object
io.mpreg.api.codec.SerialFilter field JDK_VALUES public static final java.lang.String = java.lang.String;java.lang.Boolean;java.lang.Character;java.lang.Number;java.lang.Byte;java.lang.Short;java.lang.Integer;java.lang.Long;java.lang.Float;java.lang.Double;java.lang.Enum;java.lang.Object;java.lang.StringBuffer;java.lang.StringBuilder;java.io.Serializable;java.lang.Comparable;java.lang.CharSequence;java.lang.String$CaseInsensitiveComparator;sun.util.calendar.ZoneInfo;java.math.*;java.time.*;java.util.*;java.net.URI;java.sql.Date;java.sql.Time;java.sql.Timestamp
io.mpreg.api.codec.SerialFilter is public final class
io.mpreg.api.codec.SerialFilter method checkInput(java.io.ObjectInputFilter$FilterInfo) public java.io.ObjectInputFilter$Status
io.mpreg.api.codec.SerialFilter method patterns(java.lang.String) public static java.lang.String
io.mpreg.api.codec.SerialFilter method refusal() public java.util.Optional<java.lang.String>
io.mpreg.api.codec.jsonb.JsonbCodec constructor (jakarta.json.bind.JsonbConfig) public
io.mpreg.api.codec.jsonb.JsonbRules constructor (java.lang.Object, java.util.function.Function<java.lang.Class<?>, java.lang.Object>) public
io.mpreg.api.codec.jsonb.JsonbRules extends io.mpreg.api.codec.mapping.MappingRules
io.mpreg.api.codec.jsonb.JsonbRules is public final class
io.mpreg.api.codec.jsonb.JsonbRules method arrange(java.lang.Class<?>, java.util.List<io.mpreg.api.codec.mapping.Property>) protected void
io.mpreg.api.codec.jsonb.JsonbRules method codec() public io.mpreg.api.codec.ApplicationCodec
io.mpreg.api.codec.jsonb.JsonbRules method converter(java.lang.reflect.Type, boolean) public io.mpreg.api.codec.mapping.Converter
io.mpreg.api.codec.jsonb.JsonbRules method creator(java.lang.Class<?>) protected java.lang.reflect.Executable
io.mpreg.api.codec.jsonb.JsonbRules method emptyMap(java.lang.Class<?>) protected java.lang.Object
io.mpreg.api.codec.jsonb.JsonbRules method fields(io.mpreg.api.codec.mapping.ClassModel, java.util.Map<?, ?>) protected java.util.Map<?, ?>
io.mpreg.api.codec.jsonb.JsonbRules method infersAccess(java.lang.Class<?>) protected boolean
io.mpreg.api.codec.jsonb.JsonbRules method model(java.lang.Class<?>) public io.mpreg.api.codec.mapping.ClassModel
io.mpreg.api.codec.jsonb.JsonbRules method parameterName(java.lang.reflect.Executable, int) protected java.lang.String
io.mpreg.api.codec.jsonb.JsonbRules method style(java.lang.Class<?>, java.lang.String, java.util.List<java.lang.reflect.AnnotatedElement>, boolean) protected io.mpreg.api.codec.mapping.Property$Style
io.mpreg.api.codec.jsonb.JsonbRules method subtypes(java.lang.Class<?>) protected io.mpreg.api.codec.mapping.Subtypes
io.mpreg.api.codec.jsonb.JsonbRules method visible(java.lang.Class<?>, java.lang.reflect.Method, java.lang.reflect.Field) protected java.lang.reflect.Member
io.mpreg.api.codec.mapping.ClassModel constructor (java.lang.Class<?>, io.mpreg.api.codec.mapping.MappingRules) public
io.mpreg.api.codec.mapping.ClassModel extends java.lang.Object
io.mpreg.api.codec.mapping.ClassModel is public final class
io.mpreg.api.codec.mapping.ClassModel method creator() public java.lang.reflect.Executable
io.mpreg.api.codec.mapping.ClassModel method isOpaque() public boolean
io.mpreg.api.codec.mapping.ClassModel method kind() public io.mpreg.api.codec.mapping.TypeKind
io.mpreg.api.codec.mapping.ClassModel method knows(java.lang.Object) public boolean
io.mpreg.api.codec.mapping.ClassModel method parameters() public java.util.List<io.mpreg.api.codec.mapping.Property>
io.mpreg.api.codec.mapping.ClassModel method read() public java.util.List<io.mpreg.api.codec.mapping.Property>
io.mpreg.api.codec.mapping.ClassModel method subtypes() public io.mpreg.api.codec.mapping.Subtypes
io.mpreg.api.codec.mapping.ClassModel method type() public java.lang.Class<?>
io.mpreg.api.codec.mapping.ClassModel method written() public java.util.List<io.mpreg.api.codec.mapping.Property>
io.mpreg.api.codec.mapping.Converter constructor (java.lang.reflect.Type, io.mpreg.api.codec.mapping.Converter$Step<java.lang.Object>) public
io.mpreg.api.codec.mapping.Converter extends java.lang.Record
io.mpreg.api.codec.mapping.Converter is public final record
io.mpreg.api.codec.mapping.Converter method equals(java.lang.Object) public boolean
io.mpreg.api.codec.mapping.Converter method hashCode() public int
io.mpreg.api.codec.mapping.Converter method step() public io.mpreg.api.codec.mapping.Converter$Step<java.lang.Object>
io.mpreg.api.codec.mapping.Converter method target() public java.lang.reflect.Type
io.mpreg.api.codec.mapping.Converter method toString() public java.lang.String
io.mpreg.api.codec.mapping.Converter$Lookup field NONE public static final io.mpreg.api.codec.mapping.Converter$Lookup
io.mpreg.api.codec.mapping.Converter$Lookup is extensible
io.mpreg.api.codec.mapping.Converter$Lookup is public abstract static interface
io.mpreg.api.codec.mapping.Converter$Lookup method of(java.lang.reflect.Type) public io.mpreg.api.codec.mapping.Converter
io.mpreg.api.codec.mapping.Converter$Lookup requires of(java.lang.reflect.Type)
io.mpreg.api.codec.mapping.Converter$Step is extensible
io.mpreg.api.codec.mapping.Converter$Step is public abstract static interface<T>
io.mpreg.api.codec.mapping.Converter$Step method apply(T) throws (java.lang.Exception) public java.lang.Object
io.mpreg.api.codec.mapping.Converter$Step method run(T) public java.lang.Object
io.mpreg.api.codec.mapping.Converter$Step requires apply(java.lang.Object)
io.mpreg.api.codec.mapping.GenericTypes extends java.lang.Object
io.mpreg.api.codec.mapping.GenericTypes is public final class
io.mpreg.api.codec.mapping.GenericTypes method argument(java.lang.reflect.Type, java.lang.Class<?>, int) public static java.lang.reflect.Type
io.mpreg.api.codec.mapping.GenericTypes method canonical(java.lang.reflect.Type) public static java.lang.reflect.Type
io.mpreg.api.codec.mapping.GenericTypes method hierarchy(java.lang.Class<?>) public static java.util.Set<java.lang.Class<?>>
io.mpreg.api.codec.mapping.GenericTypes method isJdk(java.lang.Class<?>) public static boolean
io.mpreg.api.codec.mapping.GenericTypes method item(java.lang.reflect.Type) public static java.lang.reflect.Type
io.mpreg.api.codec.mapping.GenericTypes method key(java.lang.reflect.Type) public static java.lang.reflect.Type
io.mpreg.api.codec.mapping.GenericTypes method listOf(java.lang.reflect.Type) public static java.lang.reflect.Type
io.mpreg.api.codec.mapping.GenericTypes method nesting(java.lang.reflect.Type) public static int
io.mpreg.api.codec.mapping.GenericTypes method raw(java.lang.reflect.Type) public static java.lang.Class<?>
io.mpreg.api.codec.mapping.GenericTypes method resolve(java.lang.reflect.Type, java.lang.reflect.Type) public static java.lang.reflect.Type
io.mpreg.api.codec.mapping.GenericTypes method value(java.lang.reflect.Type) public static java.lang.reflect.Type
io.mpreg.api.codec.mapping.KeyRules constructor () public
io.mpreg.api.codec.mapping.KeyRules extends io.mpreg.api.codec.mapping.PlainRules
io.mpreg.api.codec.mapping.KeyRules is public final class
io.mpreg.api.codec.mapping.KeyRules method refusal(io.mpreg.api.codec.mapping.ClassModel, boolean) protected java.lang.String
io.mpreg.api.codec.mapping.KeyRules method sent(io.mpreg.api.codec.mapping.ClassModel) public void
io.mpreg.api.codec.mapping.KeyRules method subtypes(java.lang.Class<?>) protected io.mpreg.api.codec.mapping.Subtypes
io.mpreg.api.codec.mapping.MappingRules constructor () public
io.mpreg.api.codec.mapping.MappingRules extends java.lang.Object
io.mpreg.api.codec.mapping.MappingRules is extensible
io.mpreg.api.codec.mapping.MappingRules is public abstract class
io.mpreg.api.codec.mapping.MappingRules method arrange(java.lang.Class<?>, java.util.List<io.mpreg.api.codec.mapping.Property>) protected void
io.mpreg.api.codec.mapping.MappingRules method converter(java.lang.reflect.Type, boolean) public io.mpreg.api.codec.mapping.Converter
io.mpreg.api.codec.mapping.MappingRules method converter(java.lang.reflect.Type, io.mpreg.api.codec.mapping.Converter$Lookup, boolean) public io.mpreg.api.codec.mapping.Converter
io.mpreg.api.codec.mapping.MappingRules method creator(java.lang.Class<?>) protected java.lang.reflect.Executable
io.mpreg.api.codec.mapping.MappingRules method emptyMap(java.lang.Class<?>) protected java.lang.Object
io.mpreg.api.codec.mapping.MappingRules method fields(io.mpreg.api.codec.mapping.ClassModel, java.util.Map<?, ?>) protected java.util.Map<?, ?>
io.mpreg.api.codec.mapping.MappingRules method infersAccess(java.lang.Class<?>) protected boolean
io.mpreg.api.codec.mapping.MappingRules method model(java.lang.Class<?>) public io.mpreg.api.codec.mapping.ClassModel
io.mpreg.api.codec.mapping.MappingRules method parameterName(java.lang.reflect.Executable, int) protected java.lang.String
io.mpreg.api.codec.mapping.MappingRules method refusal(io.mpreg.api.codec.mapping.ClassModel, boolean) protected java.lang.String
io.mpreg.api.codec.mapping.MappingRules method sent(io.mpreg.api.codec.mapping.ClassModel) public void
io.mpreg.api.codec.mapping.MappingRules method sentAs(io.mpreg.api.codec.mapping.ClassModel, java.lang.reflect.Type) public void
io.mpreg.api.codec.mapping.MappingRules method style(java.lang.Class<?>, java.lang.String, java.util.List<java.lang.reflect.AnnotatedElement>, boolean) protected io.mpreg.api.codec.mapping.Property$Style
io.mpreg.api.codec.mapping.MappingRules method subtypes(java.lang.Class<?>) protected io.mpreg.api.codec.mapping.Subtypes
io.mpreg.api.codec.mapping.MappingRules method visible(java.lang.Class<?>, java.lang.reflect.Method, java.lang.reflect.Field) protected java.lang.reflect.Member
io.mpreg.api.codec.mapping.MappingRules method warn(java.lang.String, java.lang.String) public void
io.mpreg.api.codec.mapping.MappingRules requires arrange(java.lang.Class, java.util.List)
io.mpreg.api.codec.mapping.MappingRules requires converter(java.lang.reflect.Type, boolean)
io.mpreg.api.codec.mapping.MappingRules requires model(java.lang.Class)
io.mpreg.api.codec.mapping.MappingRules requires style(java.lang.Class, java.lang.String, java.util.List, boolean)
io.mpreg.api.codec.mapping.PayloadProblem constructor (java.lang.String, boolean, boolean) public
io.mpreg.api.codec.mapping.PayloadProblem extends java.lang.Record
io.mpreg.api.codec.mapping.PayloadProblem is public final record
io.mpreg.api.codec.mapping.PayloadProblem method equals(java.lang.Object) public boolean
io.mpreg.api.codec.mapping.PayloadProblem method hashCode() public int
io.mpreg.api.codec.mapping.PayloadProblem method of(java.lang.reflect.Type, io.mpreg.api.codec.mapping.MappingRules) public static java.util.List<io.mpreg.api.codec.mapping.PayloadProblem>
io.mpreg.api.codec.mapping.PayloadProblem method text() public java.lang.String
io.mpreg.api.codec.mapping.PayloadProblem method toString() public java.lang.String
io.mpreg.api.codec.mapping.PayloadProblem method unreadable() public boolean
io.mpreg.api.codec.mapping.PayloadProblem method unwritable() public boolean
io.mpreg.api.codec.mapping.PlainRules constructor () public
io.mpreg.api.codec.mapping.PlainRules extends io.mpreg.api.codec.mapping.MappingRules
io.mpreg.api.codec.mapping.PlainRules is extensible
io.mpreg.api.codec.mapping.PlainRules is public class
io.mpreg.api.codec.mapping.PlainRules method arrange(java.lang.Class<?>, java.util.List<io.mpreg.api.codec.mapping.Property>) protected void
io.mpreg.api.codec.mapping.PlainRules method converter(java.lang.reflect.Type, boolean) public io.mpreg.api.codec.mapping.Converter
io.mpreg.api.codec.mapping.PlainRules method model(java.lang.Class<?>) public io.mpreg.api.codec.mapping.ClassModel
io.mpreg.api.codec.mapping.PlainRules method refusal(io.mpreg.api.codec.mapping.ClassModel, boolean) protected java.lang.String
io.mpreg.api.codec.mapping.PlainRules method style(java.lang.Class<?>, java.lang.String, java.util.List<java.lang.reflect.AnnotatedElement>, boolean) protected io.mpreg.api.codec.mapping.Property$Style
io.mpreg.api.codec.mapping.Property constructor (java.lang.String, java.lang.reflect.Type, java.lang.reflect.Member, io.mpreg.api.codec.mapping.Property$Style, boolean) public
io.mpreg.api.codec.mapping.Property extends java.lang.Record
io.mpreg.api.codec.mapping.Property is public final record
io.mpreg.api.codec.mapping.Property method equals(java.lang.Object) public boolean
io.mpreg.api.codec.mapping.Property method get(java.lang.Object) public java.lang.Object
io.mpreg.api.codec.mapping.Property method hashCode() public int
io.mpreg.api.codec.mapping.Property method inferred() public boolean
io.mpreg.api.codec.mapping.Property method javaName() public java.lang.String
io.mpreg.api.codec.mapping.Property method member() public java.lang.reflect.Member
io.mpreg.api.codec.mapping.Property method name() public java.lang.String
io.mpreg.api.codec.mapping.Property method style() public io.mpreg.api.codec.mapping.Property$Style
io.mpreg.api.codec.mapping.Property method toString() public java.lang.String
io.mpreg.api.codec.mapping.Property method type() public java.lang.reflect.Type
io.mpreg.api.codec.mapping.Property$Style constructor (java.lang.String, boolean, io.mpreg.api.codec.mapping.Converter$Lookup) public
io.mpreg.api.codec.mapping.Property$Style extends java.lang.Record
io.mpreg.api.codec.mapping.Property$Style is public static final record
io.mpreg.api.codec.mapping.Property$Style method converters() public io.mpreg.api.codec.mapping.Converter$Lookup
io.mpreg.api.codec.mapping.Property$Style method equals(java.lang.Object) public boolean
io.mpreg.api.codec.mapping.Property$Style method hashCode() public int
io.mpreg.api.codec.mapping.Property$Style method name() public java.lang.String
io.mpreg.api.codec.mapping.Property$Style method nulls() public boolean
io.mpreg.api.codec.mapping.Property$Style method toString() public java.lang.String
io.mpreg.api.codec.mapping.Subtypes constructor (java.lang.String, java.util.Map<java.lang.String, java.lang.Class<?>>, java.util.Map<java.lang.String, java.lang.String>, boolean, java.util.Set<java.lang.String>) public
io.mpreg.api.codec.mapping.Subtypes extends java.lang.Record
io.mpreg.api.codec.mapping.Subtypes field KEY public static final java.lang.String = @type
io.mpreg.api.codec.mapping.Subtypes field NONE public static final io.mpreg.api.codec.mapping.Subtypes
io.mpreg.api.codec.mapping.Subtypes is public final record
io.mpreg.api.codec.mapping.Subtypes method annotated() public boolean
io.mpreg.api.codec.mapping.Subtypes method cases() public java.util.Map<java.lang.String, java.lang.Class<?>>
io.mpreg.api.codec.mapping.Subtypes method equals(java.lang.Object) public boolean
io.mpreg.api.codec.mapping.Subtypes method hashCode() public int
io.mpreg.api.codec.mapping.Subtypes method key() public java.lang.String
io.mpreg.api.codec.mapping.Subtypes method needsTags(java.lang.Object) public boolean
io.mpreg.api.codec.mapping.Subtypes method shared() public java.util.Set<java.lang.String>
io.mpreg.api.codec.mapping.Subtypes method tags() public java.util.Map<java.lang.String, java.lang.String>
io.mpreg.api.codec.mapping.Subtypes method toString() public java.lang.String
io.mpreg.api.codec.mapping.TreeReader constructor (io.mpreg.api.codec.mapping.MappingRules) public
io.mpreg.api.codec.mapping.TreeReader extends java.lang.Object
io.mpreg.api.codec.mapping.TreeReader is public final class
io.mpreg.api.codec.mapping.TreeReader method read(java.lang.Object, java.lang.reflect.Type) public java.lang.Object
io.mpreg.api.codec.mapping.TreeWriter extends java.lang.Object
io.mpreg.api.codec.mapping.TreeWriter is public final class
io.mpreg.api.codec.mapping.TreeWriter method content(java.lang.Object) public static java.lang.Object
io.mpreg.api.codec.mapping.TreeWriter method write(java.lang.Object, io.mpreg.api.codec.mapping.MappingRules) public static java.lang.Object
io.mpreg.api.codec.mapping.TypeGraph extends java.lang.Object
io.mpreg.api.codec.mapping.TypeGraph is public final class
io.mpreg.api.codec.mapping.TypeGraph method of(java.lang.reflect.Type, io.mpreg.api.codec.mapping.Converter$Lookup, io.mpreg.api.codec.mapping.MappingRules, boolean) public static java.util.Collection<io.mpreg.api.codec.mapping.TypeGraph$Part>
io.mpreg.api.codec.mapping.TypeGraph$Part constructor (java.lang.reflect.Type, io.mpreg.api.codec.mapping.ClassModel, java.lang.String, boolean) public
io.mpreg.api.codec.mapping.TypeGraph$Part extends java.lang.Record
io.mpreg.api.codec.mapping.TypeGraph$Part is public static final record
io.mpreg.api.codec.mapping.TypeGraph$Part method equals(java.lang.Object) public boolean
io.mpreg.api.codec.mapping.TypeGraph$Part method hashCode() public int
io.mpreg.api.codec.mapping.TypeGraph$Part method model() public io.mpreg.api.codec.mapping.ClassModel
io.mpreg.api.codec.mapping.TypeGraph$Part method optional() public boolean
io.mpreg.api.codec.mapping.TypeGraph$Part method path() public java.lang.String
io.mpreg.api.codec.mapping.TypeGraph$Part method toString() public java.lang.String
io.mpreg.api.codec.mapping.TypeGraph$Part method type() public java.lang.reflect.Type
io.mpreg.api.codec.mapping.TypeKind extends java.lang.Enum<io.mpreg.api.codec.mapping.TypeKind>
io.mpreg.api.codec.mapping.TypeKind field ANY public static final io.mpreg.api.codec.mapping.TypeKind
io.mpreg.api.codec.mapping.TypeKind field ARRAY public static final io.mpreg.api.codec.mapping.TypeKind
io.mpreg.api.codec.mapping.TypeKind field COLLECTION public static final io.mpreg.api.codec.mapping.TypeKind
io.mpreg.api.codec.mapping.TypeKind field ENCODED public static final io.mpreg.api.codec.mapping.TypeKind
io.mpreg.api.codec.mapping.TypeKind field ENTRY public static final io.mpreg.api.codec.mapping.TypeKind
io.mpreg.api.codec.mapping.TypeKind field ENUM public static final io.mpreg.api.codec.mapping.TypeKind
io.mpreg.api.codec.mapping.TypeKind field FOREIGN public static final io.mpreg.api.codec.mapping.TypeKind
io.mpreg.api.codec.mapping.TypeKind field MAP public static final io.mpreg.api.codec.mapping.TypeKind
io.mpreg.api.codec.mapping.TypeKind field OBJECT public static final io.mpreg.api.codec.mapping.TypeKind
io.mpreg.api.codec.mapping.TypeKind field OPTIONAL public static final io.mpreg.api.codec.mapping.TypeKind
io.mpreg.api.codec.mapping.TypeKind field SCALAR public static final io.mpreg.api.codec.mapping.TypeKind
io.mpreg.api.codec.mapping.TypeKind is enum
io.mpreg.api.codec.mapping.TypeKind method valueOf(java.lang.String) public static io.mpreg.api.codec.mapping.TypeKind
io.mpreg.api.codec.mapping.TypeKind method values() public static io.mpreg.api.codec.mapping.TypeKind[]
io.mpreg.api.counter.CounterClient is extensible
io.mpreg.api.counter.CounterClient is public abstract interface
io.mpreg.api.counter.CounterClient method add(java.lang.String, long) public long
io.mpreg.api.counter.CounterClient method addAsync(java.lang.String, long) public java.util.concurrent.CompletionStage<java.lang.Long>
io.mpreg.api.counter.CounterClient method get(java.lang.String) public long
io.mpreg.api.counter.CounterClient method increment(java.lang.String) public long
io.mpreg.api.counter.CounterClient method list() public java.util.List<io.mpreg.api.counter.CounterInfo>
io.mpreg.api.counter.CounterClient method remove(java.lang.String) public boolean
io.mpreg.api.counter.CounterClient requires add(java.lang.String, long)
io.mpreg.api.counter.CounterClient requires addAsync(java.lang.String, long)
io.mpreg.api.counter.CounterClient requires get(java.lang.String)
io.mpreg.api.counter.CounterClient requires list()
io.mpreg.api.counter.CounterClient requires remove(java.lang.String)
io.mpreg.api.counter.CounterInfo constructor (java.lang.String, long) public
io.mpreg.api.counter.CounterInfo extends java.lang.Record
io.mpreg.api.counter.CounterInfo is public final record
io.mpreg.api.counter.CounterInfo method counter() public java.lang.String
io.mpreg.api.counter.CounterInfo method equals(java.lang.Object) public boolean
io.mpreg.api.counter.CounterInfo method hashCode() public int
io.mpreg.api.counter.CounterInfo method toString() public java.lang.String
io.mpreg.api.counter.CounterInfo method value() public long
io.mpreg.api.federation.LinkStatus constructor (java.lang.String, io.mpreg.api.federation.LinkStatus$State, java.lang.String, java.lang.String, java.lang.String, long, long, long, long, long, long, java.util.Map<java.lang.String, java.lang.Long>, double, double, java.util.Map<java.lang.String, java.lang.Long>) public
io.mpreg.api.federation.LinkStatus method held() public java.util.Map<java.lang.String, java.lang.Long>
io.mpreg.api.federation.LinkStatus method withHeld(java.util.Map<java.lang.String, java.lang.Long>) public io.mpreg.api.federation.LinkStatus
io.mpreg.api.lock.FencedLock extends java.lang.AutoCloseable
io.mpreg.api.lock.FencedLock is extensible
io.mpreg.api.lock.FencedLock is public abstract interface
io.mpreg.api.lock.FencedLock method close() public void
io.mpreg.api.lock.FencedLock method fence() public long
io.mpreg.api.lock.FencedLock method isHeld() public boolean
io.mpreg.api.lock.FencedLock method name() public java.lang.String
io.mpreg.api.lock.FencedLock method onLost(java.lang.Runnable) public void
io.mpreg.api.lock.FencedLock requires close()
io.mpreg.api.lock.FencedLock requires fence()
io.mpreg.api.lock.FencedLock requires isHeld()
io.mpreg.api.lock.FencedLock requires name()
io.mpreg.api.lock.FencedLock requires onLost(java.lang.Runnable)
io.mpreg.api.lock.LeadershipListener is extensible
io.mpreg.api.lock.LeadershipListener is public abstract interface
io.mpreg.api.lock.LeadershipListener method deposed() public void
io.mpreg.api.lock.LeadershipListener method elected(io.mpreg.api.lock.FencedLock) public void
io.mpreg.api.lock.LeadershipListener requires deposed()
io.mpreg.api.lock.LeadershipListener requires elected(io.mpreg.api.lock.FencedLock)
io.mpreg.api.lock.LockClient is extensible
io.mpreg.api.lock.LockClient is public abstract interface
io.mpreg.api.lock.LockClient method acquire(java.lang.String, java.time.Duration) public io.mpreg.api.lock.FencedLock
io.mpreg.api.lock.LockClient method acquireAsync(io.mpreg.api.lock.LockSpec) public java.util.concurrent.CompletionStage<java.util.Optional<io.mpreg.api.lock.FencedLock>>
io.mpreg.api.lock.LockClient method lead(io.mpreg.api.lock.LockSpec, io.mpreg.api.lock.LeadershipListener) public io.mpreg.api.Registration
io.mpreg.api.lock.LockClient method list() public java.util.List<io.mpreg.api.lock.LockInfo>
io.mpreg.api.lock.LockClient method revoke(java.lang.String) public boolean
io.mpreg.api.lock.LockClient method tryAcquire(io.mpreg.api.lock.LockSpec) public java.util.Optional<io.mpreg.api.lock.FencedLock>
io.mpreg.api.lock.LockClient method tryAcquire(java.lang.String) public java.util.Optional<io.mpreg.api.lock.FencedLock>
io.mpreg.api.lock.LockClient requires acquireAsync(io.mpreg.api.lock.LockSpec)
io.mpreg.api.lock.LockClient requires lead(io.mpreg.api.lock.LockSpec, io.mpreg.api.lock.LeadershipListener)
io.mpreg.api.lock.LockClient requires list()
io.mpreg.api.lock.LockClient requires revoke(java.lang.String)
io.mpreg.api.lock.LockClient requires tryAcquire(io.mpreg.api.lock.LockSpec)
io.mpreg.api.lock.LockInfo constructor (java.lang.String, java.lang.String, java.lang.String, long, int) public
io.mpreg.api.lock.LockInfo extends java.lang.Record
io.mpreg.api.lock.LockInfo is public final record
io.mpreg.api.lock.LockInfo method equals(java.lang.Object) public boolean
io.mpreg.api.lock.LockInfo method fence() public long
io.mpreg.api.lock.LockInfo method hashCode() public int
io.mpreg.api.lock.LockInfo method holder() public java.lang.String
io.mpreg.api.lock.LockInfo method lock() public java.lang.String
io.mpreg.api.lock.LockInfo method node() public java.lang.String
io.mpreg.api.lock.LockInfo method toString() public java.lang.String
io.mpreg.api.lock.LockInfo method waiting() public int
io.mpreg.api.lock.LockSpec constructor (java.lang.String, java.time.Duration, java.time.Duration) public
io.mpreg.api.lock.LockSpec extends java.lang.Record
io.mpreg.api.lock.LockSpec is public final record
io.mpreg.api.lock.LockSpec method equals(java.lang.Object) public boolean
io.mpreg.api.lock.LockSpec method hashCode() public int
io.mpreg.api.lock.LockSpec method name() public java.lang.String
io.mpreg.api.lock.LockSpec method of(java.lang.String) public static io.mpreg.api.lock.LockSpec
io.mpreg.api.lock.LockSpec method toString() public java.lang.String
io.mpreg.api.lock.LockSpec method ttl() public java.time.Duration
io.mpreg.api.lock.LockSpec method ttl(java.time.Duration) public io.mpreg.api.lock.LockSpec
io.mpreg.api.lock.LockSpec method waitFor() public java.time.Duration
io.mpreg.api.lock.LockSpec method waitFor(java.time.Duration) public io.mpreg.api.lock.LockSpec
io.mpreg.api.lock.MpregDeposed extends java.lang.annotation.Annotation
io.mpreg.api.lock.MpregDeposed has @java.lang.annotation.Documented()
io.mpreg.api.lock.MpregDeposed has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.lock.MpregDeposed has @java.lang.annotation.Target({METHOD})
io.mpreg.api.lock.MpregDeposed is extensible
io.mpreg.api.lock.MpregDeposed is public abstract @interface
io.mpreg.api.lock.MpregDeposed method value() public java.lang.String
io.mpreg.api.lock.MpregDeposed requires value()
io.mpreg.api.lock.MpregElected extends java.lang.annotation.Annotation
io.mpreg.api.lock.MpregElected has @java.lang.annotation.Documented()
io.mpreg.api.lock.MpregElected has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.lock.MpregElected has @java.lang.annotation.Target({METHOD})
io.mpreg.api.lock.MpregElected is extensible
io.mpreg.api.lock.MpregElected is public abstract @interface
io.mpreg.api.lock.MpregElected method ttl() public java.lang.String default []
io.mpreg.api.lock.MpregElected method value() public java.lang.String
io.mpreg.api.lock.MpregElected requires value()
io.mpreg.api.monitor.ApplicationMonitor is extensible
io.mpreg.api.monitor.ApplicationMonitor is public abstract interface
io.mpreg.api.monitor.ApplicationMonitor method read() throws (java.lang.Exception) public io.mpreg.api.monitor.MonitorReading
io.mpreg.api.monitor.ApplicationMonitor requires read()
io.mpreg.api.monitor.MonitorReading constructor (io.mpreg.api.monitor.HealthStatus, java.lang.String, java.util.Map<java.lang.String, java.lang.Double>) public
io.mpreg.api.monitor.MonitorReading extends java.lang.Record
io.mpreg.api.monitor.MonitorReading is public final record
io.mpreg.api.monitor.MonitorReading method critical(java.lang.String) public static io.mpreg.api.monitor.MonitorReading
io.mpreg.api.monitor.MonitorReading method degraded(java.lang.String) public static io.mpreg.api.monitor.MonitorReading
io.mpreg.api.monitor.MonitorReading method equals(java.lang.Object) public boolean
io.mpreg.api.monitor.MonitorReading method hashCode() public int
io.mpreg.api.monitor.MonitorReading method healthy() public static io.mpreg.api.monitor.MonitorReading
io.mpreg.api.monitor.MonitorReading method message() public java.lang.String
io.mpreg.api.monitor.MonitorReading method status() public io.mpreg.api.monitor.HealthStatus
io.mpreg.api.monitor.MonitorReading method toString() public java.lang.String
io.mpreg.api.monitor.MonitorReading method values() public java.util.Map<java.lang.String, java.lang.Double>
io.mpreg.api.monitor.MonitorReading method with(java.lang.String, double) public io.mpreg.api.monitor.MonitorReading
io.mpreg.api.monitor.TraceContext extends io.mpreg.wire.trace.Trace
io.mpreg.api.queue.Consumer method start() public java.util.Optional<io.mpreg.api.stream.StreamStart>
io.mpreg.api.queue.ConsumerSpec constructor (java.lang.String, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, int, boolean, boolean, java.util.Optional<io.mpreg.api.stream.StreamPosition>) public
io.mpreg.api.queue.ConsumerSpec constructor (java.lang.String, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, int, boolean, boolean, java.util.Optional<io.mpreg.api.stream.StreamPosition>, java.util.Optional<java.lang.String>, boolean) public
io.mpreg.api.queue.ConsumerSpec method from() public java.util.Optional<io.mpreg.api.stream.StreamPosition>
io.mpreg.api.queue.ConsumerSpec method from(io.mpreg.api.stream.StreamPosition) public io.mpreg.api.queue.ConsumerSpec
io.mpreg.api.queue.ConsumerSpec method keyAffinity() public boolean
io.mpreg.api.queue.ConsumerSpec method keyAffinity(boolean) public io.mpreg.api.queue.ConsumerSpec
io.mpreg.api.queue.ConsumerSpec method selector() public java.util.Optional<java.lang.String>
io.mpreg.api.queue.ConsumerSpec method selector(java.lang.String) public io.mpreg.api.queue.ConsumerSpec
io.mpreg.api.queue.Delivery method epoch() public long
io.mpreg.api.queue.Delivery method missed() public long
io.mpreg.api.queue.Delivery method offset() public java.util.OptionalLong
io.mpreg.api.queue.Delivery method redelivered() public boolean
io.mpreg.api.queue.MpregThrottle extends java.lang.annotation.Annotation
io.mpreg.api.queue.MpregThrottle has @java.lang.annotation.Documented()
io.mpreg.api.queue.MpregThrottle has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.queue.MpregThrottle has @java.lang.annotation.Target({METHOD})
io.mpreg.api.queue.MpregThrottle is extensible
io.mpreg.api.queue.MpregThrottle is public abstract @interface
io.mpreg.api.queue.MpregThrottle method maxInFlight() public int default [-1]
io.mpreg.api.queue.MpregThrottle method ratePerSecond() public double default [-1.0]
io.mpreg.api.queue.QueueBinding constructor (java.lang.String, java.util.List<java.lang.String>, int, int, boolean, java.util.Optional<io.mpreg.api.Guarantee>, boolean) public
io.mpreg.api.queue.QueueBinding constructor (java.lang.String, java.util.List<java.lang.String>, int, int, boolean, java.util.Optional<io.mpreg.api.Guarantee>, boolean, java.util.Optional<java.lang.String>) public
io.mpreg.api.queue.QueueBinding method all() public boolean
io.mpreg.api.queue.QueueBinding method all(boolean) public io.mpreg.api.queue.QueueBinding
io.mpreg.api.queue.QueueBinding method selector() public java.util.Optional<java.lang.String>
io.mpreg.api.queue.QueueBinding method selector(java.lang.String) public io.mpreg.api.queue.QueueBinding
io.mpreg.api.queue.QueueClient method browse(io.mpreg.api.queue.pull.BrowseSpec) public io.mpreg.api.queue.pull.BrowsePage
io.mpreg.api.queue.QueueClient method createTemporary(io.mpreg.api.queue.QueueType) public io.mpreg.api.queue.temporary.TemporaryQueue
io.mpreg.api.queue.QueueClient method deleteGroup(java.lang.String, java.lang.String) public boolean
io.mpreg.api.queue.QueueClient method openPull(io.mpreg.api.queue.ConsumerSpec, java.lang.reflect.Type) public io.mpreg.api.queue.pull.PullConsumer<T>
io.mpreg.api.queue.QueueClient method read(java.lang.String, io.mpreg.api.stream.StreamPosition, int) public io.mpreg.api.stream.StreamPage
io.mpreg.api.queue.QueueClient method read(java.lang.String, io.mpreg.api.stream.StreamPosition, int, java.lang.String) public io.mpreg.api.stream.StreamPage
io.mpreg.api.queue.QueueClient method remove(java.lang.String, java.util.List<io.mpreg.api.Ulid>) public java.util.List<io.mpreg.api.Ulid>
io.mpreg.api.queue.QueueClient method seek(java.lang.String, java.lang.String, io.mpreg.api.stream.StreamPosition) public io.mpreg.api.stream.StreamStart
io.mpreg.api.queue.QueueClient method take(java.lang.String, java.lang.Class<T>, java.time.Duration) public java.util.Optional<io.mpreg.api.queue.Delivery<T>>
io.mpreg.api.queue.QueueInfo constructor (java.lang.String, io.mpreg.api.queue.QueueSettings, io.mpreg.api.queue.QueueStats, boolean, java.util.Optional<java.lang.String>, java.util.List<java.lang.String>, java.util.Optional<io.mpreg.api.stream.StreamInfo>) public
io.mpreg.api.queue.QueueInfo method stream() public java.util.Optional<io.mpreg.api.stream.StreamInfo>
io.mpreg.api.queue.QueueSettings constructor (io.mpreg.api.queue.QueueType, int, int, java.time.Duration, java.util.Optional<java.time.Duration>, java.time.Duration, io.mpreg.api.queue.Dedupe, java.time.Duration, boolean, io.mpreg.api.queue.Durability, boolean, java.time.Duration, int, java.util.Optional<java.time.Duration>, java.util.OptionalLong) public
io.mpreg.api.queue.QueueSettings constructor (io.mpreg.api.queue.QueueType, int, int, java.time.Duration, java.util.Optional<java.time.Duration>, java.time.Duration, io.mpreg.api.queue.Dedupe, java.time.Duration, boolean, io.mpreg.api.queue.Durability, boolean, java.time.Duration, int, java.util.Optional<java.time.Duration>, java.util.OptionalLong, java.util.OptionalDouble, java.util.OptionalInt) public
io.mpreg.api.queue.QueueSettings constructor (io.mpreg.api.queue.QueueType, int, int, java.time.Duration, java.util.Optional<java.time.Duration>, java.time.Duration, io.mpreg.api.queue.Dedupe, java.time.Duration, boolean, io.mpreg.api.queue.Durability, boolean, java.time.Duration, int, java.util.Optional<java.time.Duration>, java.util.OptionalLong, java.util.OptionalDouble, java.util.OptionalInt, java.util.Optional<java.time.Duration>) public
io.mpreg.api.queue.QueueSettings method isStream() public boolean
io.mpreg.api.queue.QueueSettings method isThrottled() public boolean
io.mpreg.api.queue.QueueSettings method maxInFlight() public java.util.OptionalInt
io.mpreg.api.queue.QueueSettings method ratePerSecond() public java.util.OptionalDouble
io.mpreg.api.queue.QueueSettings method retainBytes() public java.util.OptionalLong
io.mpreg.api.queue.QueueSettings method retainTime() public java.util.Optional<java.time.Duration>
io.mpreg.api.queue.QueueSettings method unusedTimeout() public java.util.Optional<java.time.Duration>
io.mpreg.api.queue.QueueSettings method withRetention(java.util.Optional<java.time.Duration>, java.util.OptionalLong) public io.mpreg.api.queue.QueueSettings
io.mpreg.api.queue.QueueSettings method withThrottle(java.util.OptionalDouble, java.util.OptionalInt) public io.mpreg.api.queue.QueueSettings
io.mpreg.api.queue.QueueSettings method withUnusedTimeout(java.util.Optional<java.time.Duration>) public io.mpreg.api.queue.QueueSettings
io.mpreg.api.queue.QueueSpec constructor (java.lang.String, java.util.Optional<io.mpreg.api.queue.QueueType>, java.util.OptionalInt, java.util.OptionalInt, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>, java.util.Optional<io.mpreg.api.queue.Dedupe>, java.util.Optional<java.time.Duration>, java.util.Optional<java.lang.Boolean>, java.util.Optional<io.mpreg.api.queue.Durability>, java.util.Optional<java.lang.Boolean>, java.util.Optional<java.time.Duration>, java.util.OptionalInt, java.util.Optional<java.time.Duration>, java.util.OptionalLong) public
io.mpreg.api.queue.QueueSpec constructor (java.lang.String, java.util.Optional<io.mpreg.api.queue.QueueType>, java.util.OptionalInt, java.util.OptionalInt, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>, java.util.Optional<io.mpreg.api.queue.Dedupe>, java.util.Optional<java.time.Duration>, java.util.Optional<java.lang.Boolean>, java.util.Optional<io.mpreg.api.queue.Durability>, java.util.Optional<java.lang.Boolean>, java.util.Optional<java.time.Duration>, java.util.OptionalInt, java.util.Optional<java.time.Duration>, java.util.OptionalLong, java.util.OptionalDouble, java.util.OptionalInt) public
io.mpreg.api.queue.QueueSpec constructor (java.lang.String, java.util.Optional<io.mpreg.api.queue.QueueType>, java.util.OptionalInt, java.util.OptionalInt, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>, java.util.Optional<java.time.Duration>, java.util.Optional<io.mpreg.api.queue.Dedupe>, java.util.Optional<java.time.Duration>, java.util.Optional<java.lang.Boolean>, java.util.Optional<io.mpreg.api.queue.Durability>, java.util.Optional<java.lang.Boolean>, java.util.Optional<java.time.Duration>, java.util.OptionalInt, java.util.Optional<java.time.Duration>, java.util.OptionalLong, java.util.OptionalDouble, java.util.OptionalInt, java.util.Optional<java.time.Duration>) public
io.mpreg.api.queue.QueueSpec method isStream() public boolean
io.mpreg.api.queue.QueueSpec method maxInFlight() public java.util.OptionalInt
io.mpreg.api.queue.QueueSpec method ratePerSecond() public java.util.OptionalDouble
io.mpreg.api.queue.QueueSpec method retainBytes() public java.util.OptionalLong
io.mpreg.api.queue.QueueSpec method retainTime() public java.util.Optional<java.time.Duration>
io.mpreg.api.queue.QueueSpec method unusedTimeout() public java.util.Optional<java.time.Duration>
io.mpreg.api.queue.QueueSpec$Builder method maxInFlight(int) public io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.QueueSpec$Builder method ratePerSecond(double) public io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.QueueSpec$Builder method retainBytes(long) public io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.QueueSpec$Builder method retainTime(java.time.Duration) public io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.QueueSpec$Builder method unusedTimeout(java.time.Duration) public io.mpreg.api.queue.QueueSpec$Builder
io.mpreg.api.queue.QueueStats constructor (long, long, long, long, long, long, long, long, long, long, double, double, double, double, double, double, double, long) public
io.mpreg.api.queue.QueueStats method held() public long
io.mpreg.api.queue.Refusal method unreadable(java.lang.String) public static io.mpreg.api.queue.Refusal
io.mpreg.api.queue.SendReceipt constructor (io.mpreg.api.Ulid, java.lang.String, boolean, io.mpreg.api.queue.Durability, boolean, boolean, java.util.OptionalLong) public
io.mpreg.api.queue.SendReceipt method offset() public java.util.OptionalLong
io.mpreg.api.queue.SendReceipt method withOffset(long) public io.mpreg.api.queue.SendReceipt
io.mpreg.api.queue.pull.BrowsePage constructor (java.util.List<io.mpreg.api.queue.WaitingMessage>, java.util.Optional<java.lang.String>) public
io.mpreg.api.queue.pull.BrowsePage extends java.lang.Record
io.mpreg.api.queue.pull.BrowsePage is public final record
io.mpreg.api.queue.pull.BrowsePage method equals(java.lang.Object) public boolean
io.mpreg.api.queue.pull.BrowsePage method hashCode() public int
io.mpreg.api.queue.pull.BrowsePage method messages() public java.util.List<io.mpreg.api.queue.WaitingMessage>
io.mpreg.api.queue.pull.BrowsePage method next() public java.util.Optional<java.lang.String>
io.mpreg.api.queue.pull.BrowsePage method toString() public java.lang.String
io.mpreg.api.queue.pull.BrowseSpec constructor (java.lang.String, int, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, boolean) public
io.mpreg.api.queue.pull.BrowseSpec extends java.lang.Record
io.mpreg.api.queue.pull.BrowseSpec field DEFAULT_LIMIT public static final int = 100
io.mpreg.api.queue.pull.BrowseSpec is public final record
io.mpreg.api.queue.pull.BrowseSpec method after() public java.util.Optional<java.lang.String>
io.mpreg.api.queue.pull.BrowseSpec method after(java.lang.String) public io.mpreg.api.queue.pull.BrowseSpec
io.mpreg.api.queue.pull.BrowseSpec method delayed() public boolean
io.mpreg.api.queue.pull.BrowseSpec method delayed(boolean) public io.mpreg.api.queue.pull.BrowseSpec
io.mpreg.api.queue.pull.BrowseSpec method equals(java.lang.Object) public boolean
io.mpreg.api.queue.pull.BrowseSpec method hashCode() public int
io.mpreg.api.queue.pull.BrowseSpec method limit() public int
io.mpreg.api.queue.pull.BrowseSpec method limit(int) public io.mpreg.api.queue.pull.BrowseSpec
io.mpreg.api.queue.pull.BrowseSpec method of(java.lang.String) public static io.mpreg.api.queue.pull.BrowseSpec
io.mpreg.api.queue.pull.BrowseSpec method queue() public java.lang.String
io.mpreg.api.queue.pull.BrowseSpec method selector() public java.util.Optional<java.lang.String>
io.mpreg.api.queue.pull.BrowseSpec method selector(java.lang.String) public io.mpreg.api.queue.pull.BrowseSpec
io.mpreg.api.queue.pull.BrowseSpec method toString() public java.lang.String
io.mpreg.api.queue.pull.PullConsumer extends io.mpreg.api.Registration
io.mpreg.api.queue.pull.PullConsumer field MAX_TAKE public static final int = 1024
io.mpreg.api.queue.pull.PullConsumer is extensible
io.mpreg.api.queue.pull.PullConsumer is public abstract interface<T>
io.mpreg.api.queue.pull.PullConsumer method ended() public java.util.concurrent.CompletionStage<java.lang.Void>
io.mpreg.api.queue.pull.PullConsumer method queue() public java.lang.String
io.mpreg.api.queue.pull.PullConsumer method take(java.time.Duration) public java.util.Optional<io.mpreg.api.queue.Delivery<T>>
io.mpreg.api.queue.pull.PullConsumer method takeAsync(int, java.time.Duration) public java.util.concurrent.CompletionStage<java.util.List<io.mpreg.api.queue.Delivery<T>>>
io.mpreg.api.queue.pull.PullConsumer requires ended()
io.mpreg.api.queue.pull.PullConsumer requires queue()
io.mpreg.api.queue.pull.PullConsumer requires take(java.time.Duration)
io.mpreg.api.queue.pull.PullConsumer requires takeAsync(int, java.time.Duration)
io.mpreg.api.queue.temporary.TemporaryQueue extends io.mpreg.api.Registration
io.mpreg.api.queue.temporary.TemporaryQueue field PREFIX public static final java.lang.String = mpreg.temporary.
io.mpreg.api.queue.temporary.TemporaryQueue is extensible
io.mpreg.api.queue.temporary.TemporaryQueue is public abstract interface
io.mpreg.api.queue.temporary.TemporaryQueue method close() public void
io.mpreg.api.queue.temporary.TemporaryQueue method ended() public java.util.concurrent.CompletionStage<java.lang.Void>
io.mpreg.api.queue.temporary.TemporaryQueue method id() public java.lang.String
io.mpreg.api.queue.temporary.TemporaryQueue method isTemporary(java.lang.String) public static boolean
io.mpreg.api.queue.temporary.TemporaryQueue method name() public java.lang.String
io.mpreg.api.queue.temporary.TemporaryQueue requires close()
io.mpreg.api.queue.temporary.TemporaryQueue requires ended()
io.mpreg.api.queue.temporary.TemporaryQueue requires name()
io.mpreg.api.route.MpregBinding extends java.lang.annotation.Annotation
io.mpreg.api.route.MpregBinding has @java.lang.annotation.Documented()
io.mpreg.api.route.MpregBinding has @java.lang.annotation.Repeatable(io.mpreg.api.route.MpregBinding.List.class)
io.mpreg.api.route.MpregBinding has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.route.MpregBinding has @java.lang.annotation.Target({TYPE, METHOD})
io.mpreg.api.route.MpregBinding is extensible
io.mpreg.api.route.MpregBinding is public abstract @interface
io.mpreg.api.route.MpregBinding method all() public boolean default [false]
io.mpreg.api.route.MpregBinding method enabled() public boolean default [true]
io.mpreg.api.route.MpregBinding method guarantee() public io.mpreg.api.Guarantee[] default [[]]
io.mpreg.api.route.MpregBinding method patterns() public java.lang.String[]
io.mpreg.api.route.MpregBinding method priority() public int default [0]
io.mpreg.api.route.MpregBinding method queue() public java.lang.String default []
io.mpreg.api.route.MpregBinding method weight() public int default [1]
io.mpreg.api.route.MpregBinding requires patterns()
io.mpreg.api.route.MpregBinding$List extends java.lang.annotation.Annotation
io.mpreg.api.route.MpregBinding$List has @java.lang.annotation.Documented()
io.mpreg.api.route.MpregBinding$List has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.route.MpregBinding$List has @java.lang.annotation.Target({TYPE, METHOD})
io.mpreg.api.route.MpregBinding$List is extensible
io.mpreg.api.route.MpregBinding$List is public abstract static @interface
io.mpreg.api.route.MpregBinding$List method value() public io.mpreg.api.route.MpregBinding[]
io.mpreg.api.route.MpregBinding$List requires value()
io.mpreg.api.rpc.Command constructor (java.lang.String, java.lang.String, java.util.List<java.lang.Object>, java.util.Map<java.lang.String, java.lang.Object>, java.util.Set<java.lang.String>, java.lang.String, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, java.util.Optional<java.time.Duration>, java.util.List<io.mpreg.api.rpc.EventDependency>, java.util.List<java.lang.String>, java.time.Duration, java.util.Optional<java.time.Instant>, java.util.Optional<io.mpreg.api.workflow.Retry>, java.util.Optional<io.mpreg.api.workflow.Compensation>) public
io.mpreg.api.rpc.Command method compensate(io.mpreg.api.workflow.Compensation) public io.mpreg.api.rpc.Command
io.mpreg.api.rpc.Command method compensate(java.lang.String, java.lang.Object[]) varargs public io.mpreg.api.rpc.Command
io.mpreg.api.rpc.Command method compensation() public java.util.Optional<io.mpreg.api.workflow.Compensation>
io.mpreg.api.rpc.Command method delay() public java.time.Duration
io.mpreg.api.rpc.Command method delay(java.time.Duration) public io.mpreg.api.rpc.Command
io.mpreg.api.rpc.Command method follows() public java.util.List<java.lang.String>
io.mpreg.api.rpc.Command method follows(java.lang.String) public io.mpreg.api.rpc.Command
io.mpreg.api.rpc.Command method isPlain() public boolean
io.mpreg.api.rpc.Command method notBefore() public java.util.Optional<java.time.Instant>
io.mpreg.api.rpc.Command method notBefore(java.time.Instant) public io.mpreg.api.rpc.Command
io.mpreg.api.rpc.Command method retry() public java.util.Optional<io.mpreg.api.workflow.Retry>
io.mpreg.api.rpc.Command method retry(io.mpreg.api.workflow.Retry) public io.mpreg.api.rpc.Command
io.mpreg.api.rpc.CommandOutcome$Error constructor (java.lang.String, java.lang.String, java.lang.String, boolean) public
io.mpreg.api.rpc.CommandOutcome$Error method refusal() public boolean
io.mpreg.api.rpc.CommandOutcome$Error method type() public java.lang.String
io.mpreg.api.rpc.FunctionReport constructor (java.lang.String, long, long, int, double, double, double, double, double, io.mpreg.api.rpc.FunctionReport$Breakdown, long) public
io.mpreg.api.rpc.FunctionReport method refusals() public long
io.mpreg.api.rpc.Ref constructor (java.lang.String, java.util.Optional<java.lang.String>, java.util.Optional<io.mpreg.api.rpc.EventDependency$Type>, java.util.Optional<java.time.Duration>) public
io.mpreg.api.rpc.Ref method cache(java.lang.String, java.lang.String) public static io.mpreg.api.rpc.Ref
io.mpreg.api.rpc.Ref method event(io.mpreg.api.rpc.EventDependency$Type, java.lang.String) public static io.mpreg.api.rpc.Ref
io.mpreg.api.rpc.Ref method federation(java.lang.String, java.lang.String) public static io.mpreg.api.rpc.Ref
io.mpreg.api.rpc.Ref method queue(java.lang.String, java.lang.String) public static io.mpreg.api.rpc.Ref
io.mpreg.api.rpc.Ref method timeout() public java.util.Optional<java.time.Duration>
io.mpreg.api.rpc.Ref method type() public java.util.Optional<io.mpreg.api.rpc.EventDependency$Type>
io.mpreg.api.rpc.Ref method within(java.time.Duration) public io.mpreg.api.rpc.Ref
io.mpreg.api.rpc.RpcClient method retry(java.lang.String) public boolean
io.mpreg.api.rpc.RpcClient method skip(java.lang.String, java.lang.String) public boolean
io.mpreg.api.rpc.RpcClient method status(java.lang.String) public java.util.Optional<io.mpreg.api.workflow.WorkflowStatus>
io.mpreg.api.rpc.RpcClient method workflows(io.mpreg.api.workflow.WorkflowQuery) public io.mpreg.api.workflow.WorkflowPage
io.mpreg.api.rpc.RpcRequest constructor (java.util.List<io.mpreg.api.rpc.Command>, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, java.util.Optional<java.time.Duration>, boolean, boolean, boolean, io.mpreg.api.Guarantee, boolean, io.mpreg.api.Priority, java.util.Optional<java.time.Instant>, java.util.Optional<io.mpreg.api.jta.TransactionMode>, io.mpreg.api.rpc.ProgressOptions, io.mpreg.api.Headers, java.util.Optional<io.mpreg.api.workflow.EndTarget>) public
io.mpreg.api.rpc.RpcRequest method inOrder(io.mpreg.api.rpc.Command[]) varargs public static io.mpreg.api.rpc.RpcRequest
io.mpreg.api.rpc.RpcRequest method onEnd() public java.util.Optional<io.mpreg.api.workflow.EndTarget>
io.mpreg.api.rpc.RpcRequest method onEnd(io.mpreg.api.workflow.EndTarget) public io.mpreg.api.rpc.RpcRequest
io.mpreg.api.rpc.RpcResult constructor (java.lang.String, java.lang.String, java.util.Map<java.lang.String, io.mpreg.api.Value>, java.util.Map<java.lang.String, io.mpreg.api.rpc.CommandOutcome>, double, java.util.List<io.mpreg.api.rpc.LevelResult>, java.util.Optional<io.mpreg.api.rpc.ExecutionSummary>, io.mpreg.api.workflow.WorkflowState, java.util.Map<java.lang.String, io.mpreg.api.rpc.CommandOutcome>) public
io.mpreg.api.rpc.RpcResult method compensations() public java.util.Map<java.lang.String, io.mpreg.api.rpc.CommandOutcome>
io.mpreg.api.rpc.RpcResult method state() public io.mpreg.api.workflow.WorkflowState
io.mpreg.api.rpc.RpcResult method succeeded() public boolean
io.mpreg.api.schedule.MissedPolicy extends java.lang.Enum<io.mpreg.api.schedule.MissedPolicy>
io.mpreg.api.schedule.MissedPolicy field ALL public static final io.mpreg.api.schedule.MissedPolicy
io.mpreg.api.schedule.MissedPolicy field ONCE public static final io.mpreg.api.schedule.MissedPolicy
io.mpreg.api.schedule.MissedPolicy field SKIP public static final io.mpreg.api.schedule.MissedPolicy
io.mpreg.api.schedule.MissedPolicy is enum
io.mpreg.api.schedule.MissedPolicy method valueOf(java.lang.String) public static io.mpreg.api.schedule.MissedPolicy
io.mpreg.api.schedule.MissedPolicy method values() public static io.mpreg.api.schedule.MissedPolicy[]
io.mpreg.api.schedule.MpregSchedule extends java.lang.annotation.Annotation
io.mpreg.api.schedule.MpregSchedule field QUEUES public static final java.lang.String = mpreg-schedule.
io.mpreg.api.schedule.MpregSchedule has @java.lang.annotation.Documented()
io.mpreg.api.schedule.MpregSchedule has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.schedule.MpregSchedule has @java.lang.annotation.Target({METHOD})
io.mpreg.api.schedule.MpregSchedule is extensible
io.mpreg.api.schedule.MpregSchedule is public abstract @interface
io.mpreg.api.schedule.MpregSchedule method backoff() public java.lang.String default []
io.mpreg.api.schedule.MpregSchedule method cron() public java.lang.String default []
io.mpreg.api.schedule.MpregSchedule method every() public java.lang.String default []
io.mpreg.api.schedule.MpregSchedule method maxRetries() public int default [-1]
io.mpreg.api.schedule.MpregSchedule method maxRunTime() public java.lang.String default []
io.mpreg.api.schedule.MpregSchedule method missed() public io.mpreg.api.schedule.MissedPolicy default [ONCE]
io.mpreg.api.schedule.MpregSchedule method name() public java.lang.String default []
io.mpreg.api.schedule.MpregSchedule method overlap() public io.mpreg.api.schedule.OverlapPolicy default [SKIP]
io.mpreg.api.schedule.MpregSchedule method zone() public java.lang.String default [UTC]
io.mpreg.api.schedule.OverlapPolicy extends java.lang.Enum<io.mpreg.api.schedule.OverlapPolicy>
io.mpreg.api.schedule.OverlapPolicy field ALLOW public static final io.mpreg.api.schedule.OverlapPolicy
io.mpreg.api.schedule.OverlapPolicy field SKIP public static final io.mpreg.api.schedule.OverlapPolicy
io.mpreg.api.schedule.OverlapPolicy is enum
io.mpreg.api.schedule.OverlapPolicy method valueOf(java.lang.String) public static io.mpreg.api.schedule.OverlapPolicy
io.mpreg.api.schedule.OverlapPolicy method values() public static io.mpreg.api.schedule.OverlapPolicy[]
io.mpreg.api.schedule.ScheduleClient field DUE public static final java.lang.String = mpreg.due
io.mpreg.api.schedule.ScheduleClient field SCHEDULE public static final java.lang.String = mpreg.schedule
io.mpreg.api.schedule.ScheduleClient is extensible
io.mpreg.api.schedule.ScheduleClient is public abstract interface
io.mpreg.api.schedule.ScheduleClient method declare(java.lang.String, java.util.List<io.mpreg.api.schedule.ScheduleSpec>) public java.util.List<java.lang.String>
io.mpreg.api.schedule.ScheduleClient method find(java.lang.String) public java.util.Optional<io.mpreg.api.schedule.ScheduleInfo>
io.mpreg.api.schedule.ScheduleClient method list() public java.util.List<io.mpreg.api.schedule.ScheduleInfo>
io.mpreg.api.schedule.ScheduleClient method pause(java.lang.String) public void
io.mpreg.api.schedule.ScheduleClient method put(io.mpreg.api.schedule.ScheduleSpec) public boolean
io.mpreg.api.schedule.ScheduleClient method remove(java.lang.String) public boolean
io.mpreg.api.schedule.ScheduleClient method resume(java.lang.String) public void
io.mpreg.api.schedule.ScheduleClient method run(java.lang.String) public java.time.Instant
io.mpreg.api.schedule.ScheduleClient requires declare(java.lang.String, java.util.List)
io.mpreg.api.schedule.ScheduleClient requires find(java.lang.String)
io.mpreg.api.schedule.ScheduleClient requires list()
io.mpreg.api.schedule.ScheduleClient requires pause(java.lang.String)
io.mpreg.api.schedule.ScheduleClient requires put(io.mpreg.api.schedule.ScheduleSpec)
io.mpreg.api.schedule.ScheduleClient requires remove(java.lang.String)
io.mpreg.api.schedule.ScheduleClient requires resume(java.lang.String)
io.mpreg.api.schedule.ScheduleClient requires run(java.lang.String)
io.mpreg.api.schedule.ScheduleInfo constructor (io.mpreg.api.schedule.ScheduleSpec, java.util.Optional<java.time.Instant>, java.util.Optional<java.time.Instant>, boolean, java.util.Optional<java.lang.String>, boolean, java.util.Optional<java.lang.String>) public
io.mpreg.api.schedule.ScheduleInfo extends java.lang.Record
io.mpreg.api.schedule.ScheduleInfo is public final record
io.mpreg.api.schedule.ScheduleInfo method application() public java.util.Optional<java.lang.String>
io.mpreg.api.schedule.ScheduleInfo method equals(java.lang.Object) public boolean
io.mpreg.api.schedule.ScheduleInfo method failure() public java.util.Optional<java.lang.String>
io.mpreg.api.schedule.ScheduleInfo method hashCode() public int
io.mpreg.api.schedule.ScheduleInfo method last() public java.util.Optional<java.time.Instant>
io.mpreg.api.schedule.ScheduleInfo method name() public java.lang.String
io.mpreg.api.schedule.ScheduleInfo method next() public java.util.Optional<java.time.Instant>
io.mpreg.api.schedule.ScheduleInfo method paused() public boolean
io.mpreg.api.schedule.ScheduleInfo method spec() public io.mpreg.api.schedule.ScheduleSpec
io.mpreg.api.schedule.ScheduleInfo method toString() public java.lang.String
io.mpreg.api.schedule.ScheduleInfo method undeclared() public boolean
io.mpreg.api.schedule.ScheduleSpec constructor (java.lang.String, java.util.Optional<java.lang.String>, java.util.Optional<java.time.Duration>, java.lang.String, java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>, java.lang.Object, io.mpreg.api.schedule.MissedPolicy, io.mpreg.api.schedule.OverlapPolicy) public
io.mpreg.api.schedule.ScheduleSpec extends java.lang.Record
io.mpreg.api.schedule.ScheduleSpec field DEFAULT_ZONE public static final java.lang.String = UTC
io.mpreg.api.schedule.ScheduleSpec is public final record
io.mpreg.api.schedule.ScheduleSpec method check() public void
io.mpreg.api.schedule.ScheduleSpec method cron() public java.util.Optional<java.lang.String>
io.mpreg.api.schedule.ScheduleSpec method cron(java.lang.String) public io.mpreg.api.schedule.ScheduleSpec
io.mpreg.api.schedule.ScheduleSpec method equals(java.lang.Object) public boolean
io.mpreg.api.schedule.ScheduleSpec method every() public java.util.Optional<java.time.Duration>
io.mpreg.api.schedule.ScheduleSpec method every(java.time.Duration) public io.mpreg.api.schedule.ScheduleSpec
io.mpreg.api.schedule.ScheduleSpec method hashCode() public int
io.mpreg.api.schedule.ScheduleSpec method missed() public io.mpreg.api.schedule.MissedPolicy
io.mpreg.api.schedule.ScheduleSpec method missed(io.mpreg.api.schedule.MissedPolicy) public io.mpreg.api.schedule.ScheduleSpec
io.mpreg.api.schedule.ScheduleSpec method name() public java.lang.String
io.mpreg.api.schedule.ScheduleSpec method of(java.lang.String) public static io.mpreg.api.schedule.ScheduleSpec
io.mpreg.api.schedule.ScheduleSpec method overlap() public io.mpreg.api.schedule.OverlapPolicy
io.mpreg.api.schedule.ScheduleSpec method overlap(io.mpreg.api.schedule.OverlapPolicy) public io.mpreg.api.schedule.ScheduleSpec
io.mpreg.api.schedule.ScheduleSpec method payload() public java.lang.Object
io.mpreg.api.schedule.ScheduleSpec method payload(java.lang.Object) public io.mpreg.api.schedule.ScheduleSpec
io.mpreg.api.schedule.ScheduleSpec method queue() public java.util.Optional<java.lang.String>
io.mpreg.api.schedule.ScheduleSpec method queue(java.lang.String) public io.mpreg.api.schedule.ScheduleSpec
io.mpreg.api.schedule.ScheduleSpec method toString() public java.lang.String
io.mpreg.api.schedule.ScheduleSpec method topic() public java.util.Optional<java.lang.String>
io.mpreg.api.schedule.ScheduleSpec method topic(java.lang.String) public io.mpreg.api.schedule.ScheduleSpec
io.mpreg.api.schedule.ScheduleSpec method zone() public java.lang.String
io.mpreg.api.schedule.ScheduleSpec method zone(java.lang.String) public io.mpreg.api.schedule.ScheduleSpec
io.mpreg.api.selector.MpregSelector extends java.lang.annotation.Annotation
io.mpreg.api.selector.MpregSelector has @java.lang.annotation.Documented()
io.mpreg.api.selector.MpregSelector has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.selector.MpregSelector has @java.lang.annotation.Target({METHOD})
io.mpreg.api.selector.MpregSelector is extensible
io.mpreg.api.selector.MpregSelector is public abstract @interface
io.mpreg.api.selector.MpregSelector method value() public java.lang.String
io.mpreg.api.selector.MpregSelector requires value()
io.mpreg.api.spi.ApplicationDeclarer is extensible
io.mpreg.api.spi.ApplicationDeclarer is public abstract interface
io.mpreg.api.spi.ApplicationDeclarer method declare(java.lang.String, java.util.List<io.mpreg.api.schedule.ScheduleSpec>, java.util.List<java.lang.String>) public java.util.List<java.lang.String>
io.mpreg.api.spi.ApplicationDeclarer requires declare(java.lang.String, java.util.List, java.util.List)
io.mpreg.api.spi.Bridge method isJoining() public static boolean
io.mpreg.api.spi.MpregNode method checkSelector(java.lang.String, java.lang.String) public void
io.mpreg.api.spi.NodeConventions extends java.lang.Object
io.mpreg.api.spi.NodeConventions is public final class
io.mpreg.api.spi.NodeConventions method checkPattern(java.lang.String) public static void
io.mpreg.api.spi.NodeConventions method checkQueue(java.lang.String) public static void
io.mpreg.api.spi.NodeConventions method checkTopic(java.lang.String) public static void
io.mpreg.api.spi.NodeConventions method duration(java.lang.String) public static java.util.Optional<java.time.Duration>
io.mpreg.api.spi.NodeConventions method forLog(java.lang.String) public static java.lang.String
io.mpreg.api.spi.NodeConventions method isRegion(java.lang.String) public static boolean
io.mpreg.api.spi.NodeConventions method isTransient(io.mpreg.api.MpregException) public static boolean
io.mpreg.api.spi.NodeConventions method savedText(byte[]) public static java.lang.String
io.mpreg.api.spi.TakeSource extends io.mpreg.api.Registration
io.mpreg.api.spi.TakeSource is extensible
io.mpreg.api.spi.TakeSource is public abstract interface
io.mpreg.api.spi.TakeSource method ask(int, java.time.Duration) public io.mpreg.api.spi.TakeSource$Round
io.mpreg.api.spi.TakeSource method beforeBlocking(java.util.function.BooleanSupplier) public void
io.mpreg.api.spi.TakeSource method ended() public java.util.concurrent.CompletionStage<java.lang.Void>
io.mpreg.api.spi.TakeSource requires ask(int, java.time.Duration)
io.mpreg.api.spi.TakeSource requires ended()
io.mpreg.api.spi.TakeSource$Round constructor (java.util.concurrent.CompletionStage<java.lang.Boolean>, java.lang.Runnable) public
io.mpreg.api.spi.TakeSource$Round extends java.lang.Record
io.mpreg.api.spi.TakeSource$Round is public static final record
io.mpreg.api.spi.TakeSource$Round method answered() public java.util.concurrent.CompletionStage<java.lang.Boolean>
io.mpreg.api.spi.TakeSource$Round method equals(java.lang.Object) public boolean
io.mpreg.api.spi.TakeSource$Round method hashCode() public int
io.mpreg.api.spi.TakeSource$Round method toString() public java.lang.String
io.mpreg.api.spi.TakeSource$Round method withdrawal() public java.lang.Runnable
io.mpreg.api.spi.Taker extends io.mpreg.api.queue.pull.PullConsumer<T>
io.mpreg.api.spi.Taker extends java.lang.Object
io.mpreg.api.spi.Taker is public final class<T>
io.mpreg.api.spi.Taker method check(io.mpreg.api.queue.ConsumerSpec) public static void
io.mpreg.api.spi.Taker method close() public void
io.mpreg.api.spi.Taker method ended() public java.util.concurrent.CompletionStage<java.lang.Void>
io.mpreg.api.spi.Taker method id() public java.lang.String
io.mpreg.api.spi.Taker method open(io.mpreg.api.queue.ConsumerSpec, java.util.concurrent.Executor, java.util.function.LongSupplier, java.util.function.Function<io.mpreg.api.queue.DeliveryListener<T>, io.mpreg.api.spi.TakeSource>) public static io.mpreg.api.queue.pull.PullConsumer<T>
io.mpreg.api.spi.Taker method queue() public java.lang.String
io.mpreg.api.spi.Taker method take(java.time.Duration) public java.util.Optional<io.mpreg.api.queue.Delivery<T>>
io.mpreg.api.spi.Taker method takeAsync(int, java.time.Duration) public java.util.concurrent.CompletionStage<java.util.List<io.mpreg.api.queue.Delivery<T>>>
io.mpreg.api.spi.TraceScope extends io.mpreg.wire.trace.ThreadScope$Traced
io.mpreg.api.stream.MpregStream extends java.lang.annotation.Annotation
io.mpreg.api.stream.MpregStream has @java.lang.annotation.Documented()
io.mpreg.api.stream.MpregStream has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.stream.MpregStream has @java.lang.annotation.Target({METHOD})
io.mpreg.api.stream.MpregStream is extensible
io.mpreg.api.stream.MpregStream is public abstract @interface
io.mpreg.api.stream.MpregStream method from() public java.lang.String default []
io.mpreg.api.stream.MpregStream method retainBytes() public java.lang.String default []
io.mpreg.api.stream.MpregStream method retainTime() public java.lang.String default []
io.mpreg.api.stream.StreamInfo constructor (long, long, long, java.util.List<io.mpreg.api.stream.StreamInfo$Group>, java.util.List<java.lang.String>) public
io.mpreg.api.stream.StreamInfo extends java.lang.Record
io.mpreg.api.stream.StreamInfo is public final record
io.mpreg.api.stream.StreamInfo method bytes() public long
io.mpreg.api.stream.StreamInfo method damagedFiles() public java.util.List<java.lang.String>
io.mpreg.api.stream.StreamInfo method equals(java.lang.Object) public boolean
io.mpreg.api.stream.StreamInfo method firstOffset() public long
io.mpreg.api.stream.StreamInfo method groups() public java.util.List<io.mpreg.api.stream.StreamInfo$Group>
io.mpreg.api.stream.StreamInfo method hashCode() public int
io.mpreg.api.stream.StreamInfo method nextOffset() public long
io.mpreg.api.stream.StreamInfo method toString() public java.lang.String
io.mpreg.api.stream.StreamInfo$Group constructor (java.lang.String, long, long, long) public
io.mpreg.api.stream.StreamInfo$Group extends java.lang.Record
io.mpreg.api.stream.StreamInfo$Group is public static final record
io.mpreg.api.stream.StreamInfo$Group method equals(java.lang.Object) public boolean
io.mpreg.api.stream.StreamInfo$Group method group() public java.lang.String
io.mpreg.api.stream.StreamInfo$Group method hashCode() public int
io.mpreg.api.stream.StreamInfo$Group method lag() public long
io.mpreg.api.stream.StreamInfo$Group method missed() public long
io.mpreg.api.stream.StreamInfo$Group method offset() public long
io.mpreg.api.stream.StreamInfo$Group method toString() public java.lang.String
io.mpreg.api.stream.StreamMessage constructor (long, io.mpreg.api.Ulid, java.util.Optional<java.lang.String>, io.mpreg.api.Payload, io.mpreg.api.Headers, int, java.time.Instant) public
io.mpreg.api.stream.StreamMessage extends java.lang.Record
io.mpreg.api.stream.StreamMessage is public final record
io.mpreg.api.stream.StreamMessage method equals(java.lang.Object) public boolean
io.mpreg.api.stream.StreamMessage method hashCode() public int
io.mpreg.api.stream.StreamMessage method headers() public io.mpreg.api.Headers
io.mpreg.api.stream.StreamMessage method messageId() public io.mpreg.api.Ulid
io.mpreg.api.stream.StreamMessage method offset() public long
io.mpreg.api.stream.StreamMessage method payload() public io.mpreg.api.Payload
io.mpreg.api.stream.StreamMessage method priority() public int
io.mpreg.api.stream.StreamMessage method timestamp() public java.time.Instant
io.mpreg.api.stream.StreamMessage method toString() public java.lang.String
io.mpreg.api.stream.StreamMessage method topic() public java.util.Optional<java.lang.String>
io.mpreg.api.stream.StreamPage constructor (java.util.List<io.mpreg.api.stream.StreamMessage>, long, boolean) public
io.mpreg.api.stream.StreamPage extends java.lang.Record
io.mpreg.api.stream.StreamPage is public final record
io.mpreg.api.stream.StreamPage method adjusted() public boolean
io.mpreg.api.stream.StreamPage method equals(java.lang.Object) public boolean
io.mpreg.api.stream.StreamPage method hashCode() public int
io.mpreg.api.stream.StreamPage method messages() public java.util.List<io.mpreg.api.stream.StreamMessage>
io.mpreg.api.stream.StreamPage method next() public long
io.mpreg.api.stream.StreamPage method toString() public java.lang.String
io.mpreg.api.stream.StreamPosition constructor (io.mpreg.api.stream.StreamPosition$Kind, long) public
io.mpreg.api.stream.StreamPosition extends java.lang.Record
io.mpreg.api.stream.StreamPosition field FIRST public static final io.mpreg.api.stream.StreamPosition
io.mpreg.api.stream.StreamPosition field NEXT public static final io.mpreg.api.stream.StreamPosition
io.mpreg.api.stream.StreamPosition is public final record
io.mpreg.api.stream.StreamPosition method equals(java.lang.Object) public boolean
io.mpreg.api.stream.StreamPosition method hashCode() public int
io.mpreg.api.stream.StreamPosition method kind() public io.mpreg.api.stream.StreamPosition$Kind
io.mpreg.api.stream.StreamPosition method offset(long) public static io.mpreg.api.stream.StreamPosition
io.mpreg.api.stream.StreamPosition method time(java.time.Instant) public static io.mpreg.api.stream.StreamPosition
io.mpreg.api.stream.StreamPosition method toString() public java.lang.String
io.mpreg.api.stream.StreamPosition method value() public long
io.mpreg.api.stream.StreamPosition$Kind extends java.lang.Enum<io.mpreg.api.stream.StreamPosition$Kind>
io.mpreg.api.stream.StreamPosition$Kind field FIRST public static final io.mpreg.api.stream.StreamPosition$Kind
io.mpreg.api.stream.StreamPosition$Kind field NEXT public static final io.mpreg.api.stream.StreamPosition$Kind
io.mpreg.api.stream.StreamPosition$Kind field OFFSET public static final io.mpreg.api.stream.StreamPosition$Kind
io.mpreg.api.stream.StreamPosition$Kind field TIME public static final io.mpreg.api.stream.StreamPosition$Kind
io.mpreg.api.stream.StreamPosition$Kind is enum
io.mpreg.api.stream.StreamPosition$Kind method valueOf(java.lang.String) public static io.mpreg.api.stream.StreamPosition$Kind
io.mpreg.api.stream.StreamPosition$Kind method values() public static io.mpreg.api.stream.StreamPosition$Kind[]
io.mpreg.api.stream.StreamStart constructor (long, boolean) public
io.mpreg.api.stream.StreamStart extends java.lang.Record
io.mpreg.api.stream.StreamStart is public final record
io.mpreg.api.stream.StreamStart method adjusted() public boolean
io.mpreg.api.stream.StreamStart method equals(java.lang.Object) public boolean
io.mpreg.api.stream.StreamStart method hashCode() public int
io.mpreg.api.stream.StreamStart method offset() public long
io.mpreg.api.stream.StreamStart method toString() public java.lang.String
io.mpreg.api.topic.ControlTopics field CACHE_CHANGES public static final io.mpreg.api.topic.ControlTopic$One
io.mpreg.api.topic.ControlTopics$Patterns field CACHE_CHANGES public static final java.lang.String = mpreg.cache.changes.*
io.mpreg.api.topic.CopyOptions constructor (java.util.OptionalInt, java.util.Optional<java.time.Instant>, java.util.Optional<java.lang.String>) public
io.mpreg.api.topic.CopyOptions extends java.lang.Record
io.mpreg.api.topic.CopyOptions field HEADER public static final java.lang.String = mpreg.copies
io.mpreg.api.topic.CopyOptions field NONE public static final io.mpreg.api.topic.CopyOptions
io.mpreg.api.topic.CopyOptions is public final record
io.mpreg.api.topic.CopyOptions method deliverAt() public java.util.Optional<java.time.Instant>
io.mpreg.api.topic.CopyOptions method deliverAt(java.time.Instant) public io.mpreg.api.topic.CopyOptions
io.mpreg.api.topic.CopyOptions method equals(java.lang.Object) public boolean
io.mpreg.api.topic.CopyOptions method hashCode() public int
io.mpreg.api.topic.CopyOptions method in(io.mpreg.api.Headers) public static io.mpreg.api.topic.CopyOptions
io.mpreg.api.topic.CopyOptions method orderingKey() public java.util.Optional<java.lang.String>
io.mpreg.api.topic.CopyOptions method orderingKey(java.lang.String) public io.mpreg.api.topic.CopyOptions
io.mpreg.api.topic.CopyOptions method priority() public java.util.OptionalInt
io.mpreg.api.topic.CopyOptions method priority(int) public io.mpreg.api.topic.CopyOptions
io.mpreg.api.topic.CopyOptions method priorityFor(io.mpreg.api.Priority) public int
io.mpreg.api.topic.CopyOptions method toString() public java.lang.String
io.mpreg.api.topic.Publication method copies() public io.mpreg.api.topic.CopyOptions
io.mpreg.api.topic.Publication method copies(io.mpreg.api.topic.CopyOptions) public io.mpreg.api.topic.Publication
io.mpreg.api.topic.SharedSubscription extends java.lang.annotation.Annotation
io.mpreg.api.topic.SharedSubscription has @java.lang.annotation.Documented()
io.mpreg.api.topic.SharedSubscription has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.api.topic.SharedSubscription has @java.lang.annotation.Target({METHOD})
io.mpreg.api.topic.SharedSubscription is extensible
io.mpreg.api.topic.SharedSubscription is public abstract @interface
io.mpreg.api.topic.Subscription method truncated() public boolean
io.mpreg.api.topic.SubscriptionSpec constructor (java.util.Optional<java.lang.String>, java.util.List<java.lang.String>, java.util.Optional<java.lang.String>, io.mpreg.api.topic.GroupChoice, java.util.Map<java.lang.String, java.lang.String>, java.time.Duration, java.util.Optional<io.mpreg.api.Ulid>, java.util.Optional<java.lang.String>, boolean, java.util.OptionalInt, java.util.Optional<io.mpreg.api.topic.SlowConsumerPolicy>, java.util.Optional<java.lang.String>, boolean) public
io.mpreg.api.topic.SubscriptionSpec constructor (java.util.Optional<java.lang.String>, java.util.List<java.lang.String>, java.util.Optional<java.lang.String>, io.mpreg.api.topic.GroupChoice, java.util.Map<java.lang.String, java.lang.String>, java.time.Duration, java.util.Optional<io.mpreg.api.Ulid>, java.util.Optional<java.lang.String>, boolean, java.util.OptionalInt, java.util.Optional<io.mpreg.api.topic.SlowConsumerPolicy>, java.util.Optional<java.lang.String>, boolean, java.util.Optional<java.lang.String>) public
io.mpreg.api.topic.SubscriptionSpec method selector() public java.util.Optional<java.lang.String>
io.mpreg.api.topic.SubscriptionSpec method selector(java.lang.String) public io.mpreg.api.topic.SubscriptionSpec
io.mpreg.api.topic.SubscriptionSpec method shared() public boolean
io.mpreg.api.topic.SubscriptionSpec method shared(boolean) public io.mpreg.api.topic.SubscriptionSpec
io.mpreg.api.transaction.Acknowledgement constructor (java.lang.String, java.lang.String, io.mpreg.api.Ulid) public
io.mpreg.api.transaction.Acknowledgement extends java.lang.Record
io.mpreg.api.transaction.Acknowledgement is public final record
io.mpreg.api.transaction.Acknowledgement method delivery() public java.lang.String
io.mpreg.api.transaction.Acknowledgement method equals(java.lang.Object) public boolean
io.mpreg.api.transaction.Acknowledgement method hashCode() public int
io.mpreg.api.transaction.Acknowledgement method messageId() public io.mpreg.api.Ulid
io.mpreg.api.transaction.Acknowledgement method of(io.mpreg.api.queue.Delivery<?>) public static io.mpreg.api.transaction.Acknowledgement
io.mpreg.api.transaction.Acknowledgement method queue() public java.lang.String
io.mpreg.api.transaction.Acknowledgement method toString() public java.lang.String
io.mpreg.api.transaction.Branch constructor (io.mpreg.api.transaction.BranchId, io.mpreg.api.Ulid, io.mpreg.api.transaction.BranchState, java.lang.String, java.lang.String, java.lang.String, java.time.Instant, int, int, java.util.List<java.lang.String>) public
io.mpreg.api.transaction.Branch extends java.lang.Record
io.mpreg.api.transaction.Branch is public final record
io.mpreg.api.transaction.Branch method acknowledgements() public int
io.mpreg.api.transaction.Branch method application() public java.lang.String
io.mpreg.api.transaction.Branch method equals(java.lang.Object) public boolean
io.mpreg.api.transaction.Branch method hashCode() public int
io.mpreg.api.transaction.Branch method node() public java.lang.String
io.mpreg.api.transaction.Branch method operations() public int
io.mpreg.api.transaction.Branch method preparedAt() public java.time.Instant
io.mpreg.api.transaction.Branch method principal() public java.lang.String
io.mpreg.api.transaction.Branch method state() public io.mpreg.api.transaction.BranchState
io.mpreg.api.transaction.Branch method targets() public java.util.List<java.lang.String>
io.mpreg.api.transaction.Branch method toString() public java.lang.String
io.mpreg.api.transaction.Branch method transaction() public io.mpreg.api.Ulid
io.mpreg.api.transaction.Branch method xid() public io.mpreg.api.transaction.BranchId
io.mpreg.api.transaction.BranchClient is extensible
io.mpreg.api.transaction.BranchClient is public abstract interface
io.mpreg.api.transaction.BranchClient method commit(javax.transaction.xa.Xid) public io.mpreg.api.transaction.BranchState
io.mpreg.api.transaction.BranchClient method forget(javax.transaction.xa.Xid) public boolean
io.mpreg.api.transaction.BranchClient method prepare(javax.transaction.xa.Xid, io.mpreg.api.transaction.TransactionWork) public void
io.mpreg.api.transaction.BranchClient method recover() public java.util.List<io.mpreg.api.transaction.Branch>
io.mpreg.api.transaction.BranchClient method recoverLocal() public java.util.List<io.mpreg.api.transaction.Branch>
io.mpreg.api.transaction.BranchClient method rollback(javax.transaction.xa.Xid) public io.mpreg.api.transaction.BranchState
io.mpreg.api.transaction.BranchClient requires commit(javax.transaction.xa.Xid)
io.mpreg.api.transaction.BranchClient requires forget(javax.transaction.xa.Xid)
io.mpreg.api.transaction.BranchClient requires prepare(javax.transaction.xa.Xid, io.mpreg.api.transaction.TransactionWork)
io.mpreg.api.transaction.BranchClient requires recover()
io.mpreg.api.transaction.BranchClient requires recoverLocal()
io.mpreg.api.transaction.BranchClient requires rollback(javax.transaction.xa.Xid)
io.mpreg.api.transaction.BranchId constructor (int, byte[], byte[]) public
io.mpreg.api.transaction.BranchId extends java.lang.Object
io.mpreg.api.transaction.BranchId extends javax.transaction.xa.Xid
io.mpreg.api.transaction.BranchId is public final class
io.mpreg.api.transaction.BranchId method equals(java.lang.Object) public boolean
io.mpreg.api.transaction.BranchId method getBranchQualifier() public byte[]
io.mpreg.api.transaction.BranchId method getFormatId() public int
io.mpreg.api.transaction.BranchId method getGlobalTransactionId() public byte[]
io.mpreg.api.transaction.BranchId method hashCode() public int
io.mpreg.api.transaction.BranchId method of(javax.transaction.xa.Xid) public static io.mpreg.api.transaction.BranchId
io.mpreg.api.transaction.BranchId method parse(java.lang.String) public static io.mpreg.api.transaction.BranchId
io.mpreg.api.transaction.BranchId method toString() public java.lang.String
io.mpreg.api.transaction.BranchState extends java.lang.Enum<io.mpreg.api.transaction.BranchState>
io.mpreg.api.transaction.BranchState field COMMITTED public static final io.mpreg.api.transaction.BranchState
io.mpreg.api.transaction.BranchState field HEURISTIC_COMMIT public static final io.mpreg.api.transaction.BranchState
io.mpreg.api.transaction.BranchState field HEURISTIC_ROLLBACK public static final io.mpreg.api.transaction.BranchState
io.mpreg.api.transaction.BranchState field PREPARED public static final io.mpreg.api.transaction.BranchState
io.mpreg.api.transaction.BranchState field ROLLED_BACK public static final io.mpreg.api.transaction.BranchState
io.mpreg.api.transaction.BranchState field UNKNOWN public static final io.mpreg.api.transaction.BranchState
io.mpreg.api.transaction.BranchState is enum
io.mpreg.api.transaction.BranchState method valueOf(java.lang.String) public static io.mpreg.api.transaction.BranchState
io.mpreg.api.transaction.BranchState method values() public static io.mpreg.api.transaction.BranchState[]
io.mpreg.api.transaction.DeferredOperation method fields() public java.util.Map<java.lang.String, java.lang.Object>
io.mpreg.api.transaction.DeferredOperation method of(java.util.Map<?, ?>, io.mpreg.api.Payload) public static io.mpreg.api.transaction.DeferredOperation
io.mpreg.api.transaction.DeferredOperation method payload() public io.mpreg.api.Payload
io.mpreg.api.transaction.DeferredOperation$Call method fields() public java.util.Map<java.lang.String, java.lang.Object>
io.mpreg.api.transaction.DeferredOperation$Call method payload() public io.mpreg.api.Payload
io.mpreg.api.transaction.DeferredOperation$Invalidate method fields() public java.util.Map<java.lang.String, java.lang.Object>
io.mpreg.api.transaction.DeferredOperation$Invalidate method payload() public io.mpreg.api.Payload
io.mpreg.api.transaction.DeferredOperation$Publish method fields() public java.util.Map<java.lang.String, java.lang.Object>
io.mpreg.api.transaction.DeferredOperation$Publish method payload() public io.mpreg.api.Payload
io.mpreg.api.transaction.DeferredOperation$Send method fields() public java.util.Map<java.lang.String, java.lang.Object>
io.mpreg.api.transaction.DeferredOperation$Send method payload() public io.mpreg.api.Payload
io.mpreg.api.transaction.DeferredOperation$SendVia method fields() public java.util.Map<java.lang.String, java.lang.Object>
io.mpreg.api.transaction.DeferredOperation$SendVia method payload() public io.mpreg.api.Payload
io.mpreg.api.transaction.EarlyOperations extends java.lang.Object
io.mpreg.api.transaction.EarlyOperations field HEADER public static final java.lang.String = mpreg.early
io.mpreg.api.transaction.EarlyOperations is public final class
io.mpreg.api.transaction.EarlyOperations method created(io.mpreg.api.transaction.DeferredOperation) public static java.util.Optional<io.mpreg.api.queue.QueueType>
io.mpreg.api.transaction.EarlyOperations method isMarked(io.mpreg.api.transaction.DeferredOperation) public static boolean
io.mpreg.api.transaction.EarlyOperations method mark(io.mpreg.api.transaction.DeferredOperation, java.util.Optional<io.mpreg.api.queue.QueueType>) public static io.mpreg.api.transaction.DeferredOperation
io.mpreg.api.transaction.EarlyOperations method unmarked(io.mpreg.api.transaction.DeferredOperation) public static io.mpreg.api.transaction.DeferredOperation
io.mpreg.api.transaction.TransactionClient field ROLLED_BACK public static final java.lang.String = rolledBack
io.mpreg.api.transaction.TransactionClient method branches() public io.mpreg.api.transaction.BranchClient
io.mpreg.api.transaction.TransactionClient method execute(io.mpreg.api.Ulid, io.mpreg.api.transaction.TransactionWork) public void
io.mpreg.api.transaction.TransactionClient method isJoining() public boolean
io.mpreg.api.transaction.TransactionClient method isRolledBack(io.mpreg.api.MpregException) public static boolean
io.mpreg.api.transaction.TransactionWork constructor (java.util.List<io.mpreg.api.transaction.DeferredOperation>, java.util.List<io.mpreg.api.transaction.Acknowledgement>) public
io.mpreg.api.transaction.TransactionWork extends java.lang.Record
io.mpreg.api.transaction.TransactionWork is public final record
io.mpreg.api.transaction.TransactionWork method acknowledgements() public java.util.List<io.mpreg.api.transaction.Acknowledgement>
io.mpreg.api.transaction.TransactionWork method equals(java.lang.Object) public boolean
io.mpreg.api.transaction.TransactionWork method hashCode() public int
io.mpreg.api.transaction.TransactionWork method isEmpty() public boolean
io.mpreg.api.transaction.TransactionWork method operations() public java.util.List<io.mpreg.api.transaction.DeferredOperation>
io.mpreg.api.transaction.TransactionWork method toString() public java.lang.String
io.mpreg.api.workflow.Compensation constructor (java.lang.String, java.util.List<java.lang.Object>, java.util.Map<java.lang.String, java.lang.Object>) public
io.mpreg.api.workflow.Compensation extends java.lang.Record
io.mpreg.api.workflow.Compensation is public final record
io.mpreg.api.workflow.Compensation method args() public java.util.List<java.lang.Object>
io.mpreg.api.workflow.Compensation method equals(java.lang.Object) public boolean
io.mpreg.api.workflow.Compensation method function() public java.lang.String
io.mpreg.api.workflow.Compensation method hashCode() public int
io.mpreg.api.workflow.Compensation method kwarg(java.lang.String, java.lang.Object) public io.mpreg.api.workflow.Compensation
io.mpreg.api.workflow.Compensation method kwargs() public java.util.Map<java.lang.String, java.lang.Object>
io.mpreg.api.workflow.Compensation method of(java.lang.String, java.lang.Object[]) varargs public static io.mpreg.api.workflow.Compensation
io.mpreg.api.workflow.Compensation method toString() public java.lang.String
io.mpreg.api.workflow.EndTarget constructor (java.util.Optional<java.lang.String>, java.util.Optional<java.lang.String>) public
io.mpreg.api.workflow.EndTarget extends java.lang.Record
io.mpreg.api.workflow.EndTarget field REQUEST public static final java.lang.String = mpreg.request
io.mpreg.api.workflow.EndTarget field STATE public static final java.lang.String = mpreg.state
io.mpreg.api.workflow.EndTarget is public final record
io.mpreg.api.workflow.EndTarget method equals(java.lang.Object) public boolean
io.mpreg.api.workflow.EndTarget method hashCode() public int
io.mpreg.api.workflow.EndTarget method queue() public java.util.Optional<java.lang.String>
io.mpreg.api.workflow.EndTarget method queue(java.lang.String) public static io.mpreg.api.workflow.EndTarget
io.mpreg.api.workflow.EndTarget method toString() public java.lang.String
io.mpreg.api.workflow.EndTarget method topic() public java.util.Optional<java.lang.String>
io.mpreg.api.workflow.EndTarget method topic(java.lang.String) public static io.mpreg.api.workflow.EndTarget
io.mpreg.api.workflow.Retry constructor (int, java.time.Duration, java.util.List<java.lang.String>) public
io.mpreg.api.workflow.Retry extends java.lang.Record
io.mpreg.api.workflow.Retry field DEFAULT_BACKOFF public static final java.time.Duration
io.mpreg.api.workflow.Retry is public final record
io.mpreg.api.workflow.Retry method attempts() public int
io.mpreg.api.workflow.Retry method attempts(int) public static io.mpreg.api.workflow.Retry
io.mpreg.api.workflow.Retry method backoff() public java.time.Duration
io.mpreg.api.workflow.Retry method backoff(java.time.Duration) public io.mpreg.api.workflow.Retry
io.mpreg.api.workflow.Retry method equals(java.lang.Object) public boolean
io.mpreg.api.workflow.Retry method hashCode() public int
io.mpreg.api.workflow.Retry method on() public java.util.List<java.lang.String>
io.mpreg.api.workflow.Retry method on(java.lang.Class<? extends java.lang.Throwable>) public io.mpreg.api.workflow.Retry
io.mpreg.api.workflow.Retry method on(java.lang.String) public io.mpreg.api.workflow.Retry
io.mpreg.api.workflow.Retry method toString() public java.lang.String
io.mpreg.api.workflow.WorkflowInfo constructor (java.lang.String, io.mpreg.api.workflow.WorkflowState, boolean, java.util.List<java.lang.String>, java.lang.String, java.lang.String, java.time.Instant, java.util.Optional<java.time.Instant>) public
io.mpreg.api.workflow.WorkflowInfo extends java.lang.Record
io.mpreg.api.workflow.WorkflowInfo is public final record
io.mpreg.api.workflow.WorkflowInfo method endedAt() public java.util.Optional<java.time.Instant>
io.mpreg.api.workflow.WorkflowInfo method equals(java.lang.Object) public boolean
io.mpreg.api.workflow.WorkflowInfo method functions() public java.util.List<java.lang.String>
io.mpreg.api.workflow.WorkflowInfo method hashCode() public int
io.mpreg.api.workflow.WorkflowInfo method node() public java.lang.String
io.mpreg.api.workflow.WorkflowInfo method owner() public java.lang.String
io.mpreg.api.workflow.WorkflowInfo method requestId() public java.lang.String
io.mpreg.api.workflow.WorkflowInfo method state() public io.mpreg.api.workflow.WorkflowState
io.mpreg.api.workflow.WorkflowInfo method stuck() public boolean
io.mpreg.api.workflow.WorkflowInfo method submittedAt() public java.time.Instant
io.mpreg.api.workflow.WorkflowInfo method toString() public java.lang.String
io.mpreg.api.workflow.WorkflowPage constructor (java.util.List<io.mpreg.api.workflow.WorkflowInfo>, java.util.Optional<java.lang.String>, java.util.Map<io.mpreg.api.workflow.WorkflowState, java.lang.Long>, long, java.util.List<java.lang.String>) public
io.mpreg.api.workflow.WorkflowPage extends java.lang.Record
io.mpreg.api.workflow.WorkflowPage is public final record
io.mpreg.api.workflow.WorkflowPage method counts() public java.util.Map<io.mpreg.api.workflow.WorkflowState, java.lang.Long>
io.mpreg.api.workflow.WorkflowPage method equals(java.lang.Object) public boolean
io.mpreg.api.workflow.WorkflowPage method hashCode() public int
io.mpreg.api.workflow.WorkflowPage method missing() public java.util.List<java.lang.String>
io.mpreg.api.workflow.WorkflowPage method next() public java.util.Optional<java.lang.String>
io.mpreg.api.workflow.WorkflowPage method stuck() public long
io.mpreg.api.workflow.WorkflowPage method toString() public java.lang.String
io.mpreg.api.workflow.WorkflowPage method workflows() public java.util.List<io.mpreg.api.workflow.WorkflowInfo>
io.mpreg.api.workflow.WorkflowQuery constructor (java.util.Optional<io.mpreg.api.workflow.WorkflowState>, boolean, int, java.util.Optional<java.lang.String>) public
io.mpreg.api.workflow.WorkflowQuery extends java.lang.Record
io.mpreg.api.workflow.WorkflowQuery field MAX_LIMIT public static final int = 1000
io.mpreg.api.workflow.WorkflowQuery is public final record
io.mpreg.api.workflow.WorkflowQuery method after() public java.util.Optional<java.lang.String>
io.mpreg.api.workflow.WorkflowQuery method after(java.lang.String) public io.mpreg.api.workflow.WorkflowQuery
io.mpreg.api.workflow.WorkflowQuery method all() public static io.mpreg.api.workflow.WorkflowQuery
io.mpreg.api.workflow.WorkflowQuery method equals(java.lang.Object) public boolean
io.mpreg.api.workflow.WorkflowQuery method hashCode() public int
io.mpreg.api.workflow.WorkflowQuery method limit() public int
io.mpreg.api.workflow.WorkflowQuery method limit(int) public io.mpreg.api.workflow.WorkflowQuery
io.mpreg.api.workflow.WorkflowQuery method onlyStuck() public io.mpreg.api.workflow.WorkflowQuery
io.mpreg.api.workflow.WorkflowQuery method state() public java.util.Optional<io.mpreg.api.workflow.WorkflowState>
io.mpreg.api.workflow.WorkflowQuery method state(io.mpreg.api.workflow.WorkflowState) public io.mpreg.api.workflow.WorkflowQuery
io.mpreg.api.workflow.WorkflowQuery method stuck() public boolean
io.mpreg.api.workflow.WorkflowQuery method toString() public java.lang.String
io.mpreg.api.workflow.WorkflowState extends java.lang.Enum<io.mpreg.api.workflow.WorkflowState>
io.mpreg.api.workflow.WorkflowState field CANCELLED public static final io.mpreg.api.workflow.WorkflowState
io.mpreg.api.workflow.WorkflowState field COMPENSATED public static final io.mpreg.api.workflow.WorkflowState
io.mpreg.api.workflow.WorkflowState field COMPENSATING public static final io.mpreg.api.workflow.WorkflowState
io.mpreg.api.workflow.WorkflowState field FAILED public static final io.mpreg.api.workflow.WorkflowState
io.mpreg.api.workflow.WorkflowState field RUNNING public static final io.mpreg.api.workflow.WorkflowState
io.mpreg.api.workflow.WorkflowState field SUCCEEDED public static final io.mpreg.api.workflow.WorkflowState
io.mpreg.api.workflow.WorkflowState field WAITING public static final io.mpreg.api.workflow.WorkflowState
io.mpreg.api.workflow.WorkflowState is enum
io.mpreg.api.workflow.WorkflowState method isFinal() public boolean
io.mpreg.api.workflow.WorkflowState method valueOf(java.lang.String) public static io.mpreg.api.workflow.WorkflowState
io.mpreg.api.workflow.WorkflowState method values() public static io.mpreg.api.workflow.WorkflowState[]
io.mpreg.api.workflow.WorkflowStatus constructor (io.mpreg.api.workflow.WorkflowInfo, java.lang.String, java.lang.String, java.util.List<io.mpreg.api.workflow.WorkflowStatus$Step>) public
io.mpreg.api.workflow.WorkflowStatus extends java.lang.Record
io.mpreg.api.workflow.WorkflowStatus is public final record
io.mpreg.api.workflow.WorkflowStatus method correlationId() public java.lang.String
io.mpreg.api.workflow.WorkflowStatus method equals(java.lang.Object) public boolean
io.mpreg.api.workflow.WorkflowStatus method hashCode() public int
io.mpreg.api.workflow.WorkflowStatus method info() public io.mpreg.api.workflow.WorkflowInfo
io.mpreg.api.workflow.WorkflowStatus method reason() public java.lang.String
io.mpreg.api.workflow.WorkflowStatus method state() public io.mpreg.api.workflow.WorkflowState
io.mpreg.api.workflow.WorkflowStatus method step(java.lang.String) public io.mpreg.api.workflow.WorkflowStatus$Step
io.mpreg.api.workflow.WorkflowStatus method steps() public java.util.List<io.mpreg.api.workflow.WorkflowStatus$Step>
io.mpreg.api.workflow.WorkflowStatus method toString() public java.lang.String
io.mpreg.api.workflow.WorkflowStatus$Call constructor (java.lang.String, io.mpreg.api.workflow.WorkflowStatus$CallState, int, boolean, java.util.Optional<java.lang.String>, java.util.Optional<java.time.Instant>) public
io.mpreg.api.workflow.WorkflowStatus$Call extends java.lang.Record
io.mpreg.api.workflow.WorkflowStatus$Call is public static final record
io.mpreg.api.workflow.WorkflowStatus$Call method dueAt() public java.util.Optional<java.time.Instant>
io.mpreg.api.workflow.WorkflowStatus$Call method equals(java.lang.Object) public boolean
io.mpreg.api.workflow.WorkflowStatus$Call method error() public java.util.Optional<java.lang.String>
io.mpreg.api.workflow.WorkflowStatus$Call method failures() public int
io.mpreg.api.workflow.WorkflowStatus$Call method function() public java.lang.String
io.mpreg.api.workflow.WorkflowStatus$Call method hashCode() public int
io.mpreg.api.workflow.WorkflowStatus$Call method state() public io.mpreg.api.workflow.WorkflowStatus$CallState
io.mpreg.api.workflow.WorkflowStatus$Call method stuck() public boolean
io.mpreg.api.workflow.WorkflowStatus$Call method toString() public java.lang.String
io.mpreg.api.workflow.WorkflowStatus$CallState extends java.lang.Enum<io.mpreg.api.workflow.WorkflowStatus$CallState>
io.mpreg.api.workflow.WorkflowStatus$CallState field CANCELLED public static final io.mpreg.api.workflow.WorkflowStatus$CallState
io.mpreg.api.workflow.WorkflowStatus$CallState field FAILED public static final io.mpreg.api.workflow.WorkflowStatus$CallState
io.mpreg.api.workflow.WorkflowStatus$CallState field PENDING public static final io.mpreg.api.workflow.WorkflowStatus$CallState
io.mpreg.api.workflow.WorkflowStatus$CallState field RETRYING public static final io.mpreg.api.workflow.WorkflowStatus$CallState
io.mpreg.api.workflow.WorkflowStatus$CallState field RUNNING public static final io.mpreg.api.workflow.WorkflowStatus$CallState
io.mpreg.api.workflow.WorkflowStatus$CallState field SKIPPED public static final io.mpreg.api.workflow.WorkflowStatus$CallState
io.mpreg.api.workflow.WorkflowStatus$CallState field SUCCEEDED public static final io.mpreg.api.workflow.WorkflowStatus$CallState
io.mpreg.api.workflow.WorkflowStatus$CallState field TIMED_OUT public static final io.mpreg.api.workflow.WorkflowStatus$CallState
io.mpreg.api.workflow.WorkflowStatus$CallState field WAITING public static final io.mpreg.api.workflow.WorkflowStatus$CallState
io.mpreg.api.workflow.WorkflowStatus$CallState is enum
io.mpreg.api.workflow.WorkflowStatus$CallState method valueOf(java.lang.String) public static io.mpreg.api.workflow.WorkflowStatus$CallState
io.mpreg.api.workflow.WorkflowStatus$CallState method values() public static io.mpreg.api.workflow.WorkflowStatus$CallState[]
io.mpreg.api.workflow.WorkflowStatus$Step constructor (java.lang.String, int, java.util.List<java.lang.String>, java.util.List<java.lang.String>, io.mpreg.api.workflow.WorkflowStatus$Call, java.util.Optional<io.mpreg.api.workflow.WorkflowStatus$Call>) public
io.mpreg.api.workflow.WorkflowStatus$Step extends java.lang.Record
io.mpreg.api.workflow.WorkflowStatus$Step is public static final record
io.mpreg.api.workflow.WorkflowStatus$Step method awaits() public java.util.List<java.lang.String>
io.mpreg.api.workflow.WorkflowStatus$Step method call() public io.mpreg.api.workflow.WorkflowStatus$Call
io.mpreg.api.workflow.WorkflowStatus$Step method compensation() public java.util.Optional<io.mpreg.api.workflow.WorkflowStatus$Call>
io.mpreg.api.workflow.WorkflowStatus$Step method dependsOn() public java.util.List<java.lang.String>
io.mpreg.api.workflow.WorkflowStatus$Step method equals(java.lang.Object) public boolean
io.mpreg.api.workflow.WorkflowStatus$Step method hashCode() public int
io.mpreg.api.workflow.WorkflowStatus$Step method level() public int
io.mpreg.api.workflow.WorkflowStatus$Step method name() public java.lang.String
io.mpreg.api.workflow.WorkflowStatus$Step method toString() public java.lang.String
io.mpreg.client.ApplicationRuntime constructor (io.mpreg.client.ClientThreads, java.time.Duration) public
io.mpreg.client.ApplicationRuntime extends java.lang.Record
io.mpreg.client.ApplicationRuntime is public final record
io.mpreg.client.ApplicationRuntime method equals(java.lang.Object) public boolean
io.mpreg.client.ApplicationRuntime method hashCode() public int
io.mpreg.client.ApplicationRuntime method maxRunTime() public java.time.Duration
io.mpreg.client.ApplicationRuntime method threads() public io.mpreg.client.ClientThreads
io.mpreg.client.ApplicationRuntime method toString() public java.lang.String
io.mpreg.client.DeliveryLeases constructor (java.lang.String, java.time.Duration, java.lang.String, io.mpreg.client.ClientThreads) public
io.mpreg.client.DeliveryLeases extends java.lang.Object
io.mpreg.client.DeliveryLeases is public final class
io.mpreg.client.DeliveryLeases method open(io.mpreg.api.queue.Delivery<?>) public io.mpreg.client.DeliveryLeases$Lease
io.mpreg.client.DeliveryLeases$Lease extends java.lang.Object
io.mpreg.client.DeliveryLeases$Lease is public final class
io.mpreg.client.DeliveryLeases$Lease method end() public void
io.mpreg.client.DeliveryLeases$Lease method hasEnded() public boolean
io.mpreg.client.DeliveryLeases$Lease method start() public boolean
io.mpreg.client.DeliveryLeases$Lease method start(java.lang.Runnable) public boolean
io.mpreg.client.ErrorWatch extends java.lang.AutoCloseable
io.mpreg.client.ErrorWatch extends java.lang.Object
io.mpreg.client.ErrorWatch is public final class
io.mpreg.client.ErrorWatch method begin() public static io.mpreg.client.ErrorWatch
io.mpreg.client.ErrorWatch method close() public void
io.mpreg.client.ErrorWatch method first() public java.util.Optional<io.mpreg.api.MpregException>
io.mpreg.client.ErrorWatch method report(io.mpreg.api.MpregException) public static void
io.mpreg.client.NodeFinder extends java.lang.AutoCloseable
io.mpreg.client.NodeFinder extends java.lang.Object
io.mpreg.client.NodeFinder is public final class
io.mpreg.client.NodeFinder method await(java.time.Duration) public java.util.Optional<io.mpreg.api.MpregClient>
io.mpreg.client.NodeFinder method close() public void
io.mpreg.client.NodeFinder method current() public java.util.Optional<io.mpreg.api.MpregClient>
io.mpreg.client.NodeFinder method direct(java.lang.String, io.mpreg.api.spi.Identity) public static io.mpreg.client.NodeFinder
io.mpreg.client.NodeFinder method directOrBridged(java.lang.String, java.util.function.Supplier<io.mpreg.client.ClientThreads>) public static io.mpreg.client.NodeFinder
io.mpreg.client.NodeFinder method hasFound() public boolean
io.mpreg.client.NodeFinder method isJoining() public boolean
io.mpreg.client.NodeFinder method onChange(java.lang.Runnable) public java.lang.Runnable
io.mpreg.client.RemoteOptions constructor (java.util.List<java.net.URI>, java.lang.String, java.util.Optional<io.mpreg.client.Credentials>, java.util.Optional<javax.net.ssl.SSLContext>, java.time.Duration, java.time.Duration, java.util.Optional<io.mpreg.api.codec.ValueCodec>, int, java.util.Optional<java.lang.String>) public
io.mpreg.client.RemoteOptions method nearQueue() public java.util.Optional<java.lang.String>
io.mpreg.client.RemoteOptions method nearQueue(java.lang.String) public io.mpreg.client.RemoteOptions

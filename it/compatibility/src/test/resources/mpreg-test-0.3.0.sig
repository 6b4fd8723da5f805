io.mpreg.test.ClusterNode extends java.lang.Object
io.mpreg.test.ClusterNode is public final class
io.mpreg.test.ClusterNode method bean(java.lang.Class<T>, java.lang.annotation.Annotation[]) varargs public T
io.mpreg.test.ClusterNode method client() public io.mpreg.api.MpregClient
io.mpreg.test.ClusterNode method id() public java.lang.String
io.mpreg.test.ClusterNode method isRunning() public boolean
io.mpreg.test.ClusterNode method isolate() public void
io.mpreg.test.ClusterNode method kill() public void
io.mpreg.test.ClusterNode method restart() public void
io.mpreg.test.ClusterNode method restartWith(java.lang.Class<?>[]) varargs public void
io.mpreg.test.ClusterNode method stop() public void
io.mpreg.test.ClusterNode method toString() public java.lang.String
io.mpreg.test.HandlerFailure constructor (java.lang.String, java.lang.String, java.lang.Throwable) public
io.mpreg.test.HandlerFailure extends java.lang.Record
io.mpreg.test.HandlerFailure is public final record
io.mpreg.test.HandlerFailure method cause() public java.lang.Throwable
io.mpreg.test.HandlerFailure method equals(java.lang.Object) public boolean
io.mpreg.test.HandlerFailure method handler() public java.lang.String
io.mpreg.test.HandlerFailure method hashCode() public int
io.mpreg.test.HandlerFailure method node() public java.lang.String
io.mpreg.test.HandlerFailure method toString() public java.lang.String
io.mpreg.test.MpregClusterTest extends java.lang.annotation.Annotation
io.mpreg.test.MpregClusterTest has @java.lang.annotation.Documented()
io.mpreg.test.MpregClusterTest has @java.lang.annotation.Inherited()
io.mpreg.test.MpregClusterTest has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.test.MpregClusterTest has @java.lang.annotation.Target({TYPE, METHOD})
io.mpreg.test.MpregClusterTest has @org.junit.jupiter.api.extension.ExtendWith({io.mpreg.test.MpregTestExtension.class})
io.mpreg.test.MpregClusterTest is extensible
io.mpreg.test.MpregClusterTest is public abstract @interface
io.mpreg.test.MpregClusterTest method beans() public java.lang.Class<?>[] default [[]]
io.mpreg.test.MpregClusterTest method config() public java.lang.String[] default [[]]
io.mpreg.test.MpregClusterTest method nodes() public int default [3]
io.mpreg.test.MpregTest extends java.lang.annotation.Annotation
io.mpreg.test.MpregTest has @java.lang.annotation.Documented()
io.mpreg.test.MpregTest has @java.lang.annotation.Inherited()
io.mpreg.test.MpregTest has @java.lang.annotation.Retention(RUNTIME)
io.mpreg.test.MpregTest has @java.lang.annotation.Target({TYPE, METHOD})
io.mpreg.test.MpregTest has @org.junit.jupiter.api.extension.ExtendWith({io.mpreg.test.MpregTestExtension.class})
io.mpreg.test.MpregTest is extensible
io.mpreg.test.MpregTest is public abstract @interface
io.mpreg.test.MpregTest method beans() public java.lang.Class<?>[] default [[]]
io.mpreg.test.MpregTest method config() public java.lang.String[] default [[]]
io.mpreg.test.MpregTestExtension constructor () public
io.mpreg.test.MpregTestExtension extends java.lang.Object
io.mpreg.test.MpregTestExtension extends org.junit.jupiter.api.extension.AfterEachCallback
io.mpreg.test.MpregTestExtension extends org.junit.jupiter.api.extension.BeforeEachCallback
io.mpreg.test.MpregTestExtension extends org.junit.jupiter.api.extension.ParameterResolver
io.mpreg.test.MpregTestExtension is public final class
io.mpreg.test.MpregTestExtension method afterEach(org.junit.jupiter.api.extension.ExtensionContext) public void
io.mpreg.test.MpregTestExtension method beforeEach(org.junit.jupiter.api.extension.ExtensionContext) public void
io.mpreg.test.MpregTestExtension method resolveParameter(org.junit.jupiter.api.extension.ParameterContext, org.junit.jupiter.api.extension.ExtensionContext) public java.lang.Object
io.mpreg.test.MpregTestExtension method supportsParameter(org.junit.jupiter.api.extension.ParameterContext, org.junit.jupiter.api.extension.ExtensionContext) public boolean
io.mpreg.test.TestCluster extends java.lang.AutoCloseable
io.mpreg.test.TestCluster extends java.lang.Object
io.mpreg.test.TestCluster is public final class
io.mpreg.test.TestCluster method advance(java.time.Duration) public void
io.mpreg.test.TestCluster method beans(java.lang.Class<T>, java.lang.annotation.Annotation[]) varargs public java.util.List<T>
io.mpreg.test.TestCluster method client() public io.mpreg.api.MpregClient
io.mpreg.test.TestCluster method close() public void
io.mpreg.test.TestCluster method heal() public void
io.mpreg.test.TestCluster method holderOf(java.lang.String) public io.mpreg.test.ClusterNode
io.mpreg.test.TestCluster method node(java.lang.String) public io.mpreg.test.ClusterNode
io.mpreg.test.TestCluster method nodes() public java.util.List<io.mpreg.test.ClusterNode>
io.mpreg.test.TestCluster method now() public java.time.Instant
io.mpreg.test.TestCluster method ownerOf(java.lang.String) public io.mpreg.test.ClusterNode
io.mpreg.test.TestCluster method running() public java.util.List<io.mpreg.test.ClusterNode>
io.mpreg.test.TestCluster method settle() public void
io.mpreg.test.TestCluster method start(int, java.util.Map<java.lang.String, java.lang.String>, java.lang.Class<?>[]) varargs public static io.mpreg.test.TestCluster
io.mpreg.test.TestCluster method start(java.lang.Class<?>[]) varargs public static io.mpreg.test.TestCluster
io.mpreg.test.TestCluster method takeFailures() public java.util.List<io.mpreg.test.HandlerFailure>
io.mpreg.test.TestNode extends java.lang.AutoCloseable
io.mpreg.test.TestNode extends java.lang.Object
io.mpreg.test.TestNode is public final class
io.mpreg.test.TestNode method advance(java.time.Duration) public void
io.mpreg.test.TestNode method bean(java.lang.Class<T>, java.lang.annotation.Annotation[]) varargs public T
io.mpreg.test.TestNode method client() public io.mpreg.api.MpregClient
io.mpreg.test.TestNode method close() public void
io.mpreg.test.TestNode method inject(java.lang.Object) public void
io.mpreg.test.TestNode method now() public java.time.Instant
io.mpreg.test.TestNode method settle() public void
io.mpreg.test.TestNode method start(java.lang.Class<?>[]) varargs public static io.mpreg.test.TestNode
io.mpreg.test.TestNode method start(java.util.Map<java.lang.String, java.lang.String>, java.lang.Class<?>[]) varargs public static io.mpreg.test.TestNode
io.mpreg.test.TestNode method takeFailures() public java.util.List<io.mpreg.test.HandlerFailure>
io.mpreg.test.TestNode method takeOver(java.lang.String) public io.mpreg.api.lock.FencedLock

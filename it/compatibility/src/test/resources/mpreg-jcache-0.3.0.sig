io.mpreg.jcache.MpregCacheManager extends java.lang.Object
io.mpreg.jcache.MpregCacheManager extends javax.cache.CacheManager
io.mpreg.jcache.MpregCacheManager is public final class
io.mpreg.jcache.MpregCacheManager method close() public void
io.mpreg.jcache.MpregCacheManager method createCache(java.lang.String, C) public javax.cache.Cache<K, V>
io.mpreg.jcache.MpregCacheManager method destroyCache(java.lang.String) public void
io.mpreg.jcache.MpregCacheManager method enableManagement(java.lang.String, boolean) public void
io.mpreg.jcache.MpregCacheManager method enableStatistics(java.lang.String, boolean) public void
io.mpreg.jcache.MpregCacheManager method getCache(java.lang.String) public javax.cache.Cache<K, V>
io.mpreg.jcache.MpregCacheManager method getCache(java.lang.String, java.lang.Class<K>, java.lang.Class<V>) public javax.cache.Cache<K, V>
io.mpreg.jcache.MpregCacheManager method getCacheNames() public java.lang.Iterable<java.lang.String>
io.mpreg.jcache.MpregCacheManager method getCachingProvider() public javax.cache.spi.CachingProvider
io.mpreg.jcache.MpregCacheManager method getClassLoader() public java.lang.ClassLoader
io.mpreg.jcache.MpregCacheManager method getProperties() public java.util.Properties
io.mpreg.jcache.MpregCacheManager method getURI() public java.net.URI
io.mpreg.jcache.MpregCacheManager method isClosed() public boolean
io.mpreg.jcache.MpregCacheManager method unwrap(java.lang.Class<T>) public T
io.mpreg.jcache.MpregCachingProvider constructor () public
io.mpreg.jcache.MpregCachingProvider extends java.lang.Object
io.mpreg.jcache.MpregCachingProvider extends javax.cache.spi.CachingProvider
io.mpreg.jcache.MpregCachingProvider is public final class
io.mpreg.jcache.MpregCachingProvider method close() public void
io.mpreg.jcache.MpregCachingProvider method close(java.lang.ClassLoader) public void
io.mpreg.jcache.MpregCachingProvider method close(java.net.URI, java.lang.ClassLoader) public void
io.mpreg.jcache.MpregCachingProvider method getCacheManager() public javax.cache.CacheManager
io.mpreg.jcache.MpregCachingProvider method getCacheManager(java.net.URI, java.lang.ClassLoader) public javax.cache.CacheManager
io.mpreg.jcache.MpregCachingProvider method getCacheManager(java.net.URI, java.lang.ClassLoader, java.util.Properties) public javax.cache.CacheManager
io.mpreg.jcache.MpregCachingProvider method getDefaultClassLoader() public java.lang.ClassLoader
io.mpreg.jcache.MpregCachingProvider method getDefaultProperties() public java.util.Properties
io.mpreg.jcache.MpregCachingProvider method getDefaultURI() public java.net.URI
io.mpreg.jcache.MpregCachingProvider method isSupported(javax.cache.configuration.OptionalFeature) public boolean
io.mpreg.jcache.management.MpregStatisticsMXBean extends javax.cache.management.CacheStatisticsMXBean
io.mpreg.jcache.management.MpregStatisticsMXBean is extensible
io.mpreg.jcache.management.MpregStatisticsMXBean is public abstract interface
io.mpreg.jcache.management.MpregStatisticsMXBean method getUnreadableEntries() public long
io.mpreg.jcache.management.MpregStatisticsMXBean requires getUnreadableEntries()

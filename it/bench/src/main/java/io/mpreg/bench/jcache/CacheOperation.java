package io.mpreg.bench.jcache;

/** A measured call of {@code javax.cache.Cache}. Each has a cache of its own. */
enum CacheOperation {
    GET_STRING("strings", "string_gets_per_s"),
    GET_OBJECT("objects", "object_gets_per_s"),
    PUT("written", "puts_per_s"),
    INVOKE("counters", "invokes_per_s");

    private final String cache;
    private final String metric;

    CacheOperation(String cache, String metric) {
        this.cache = cache;
        this.metric = metric;
    }

    String cache() {
        return cache;
    }

    String metric() {
        return metric;
    }

    boolean writes() {
        return this == PUT || this == INVOKE;
    }
}

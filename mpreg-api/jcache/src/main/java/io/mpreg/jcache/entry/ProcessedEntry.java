package io.mpreg.jcache.entry;

import io.mpreg.jcache.codec.EntryCodec;
import io.mpreg.jcache.link.CacheErrors;
import javax.cache.processor.MutableEntry;
import org.jspecify.annotations.Nullable;

/** A draft as an entry processor sees it. */
final class ProcessedEntry<K, V> implements MutableEntry<K, V> {
    private final Draft<K, V> draft;
    private final EntryCodec<K, V> codec;
    private final BackingStore<K, V> store;
    private boolean mayLoad;
    private boolean loaded;

    ProcessedEntry(Draft<K, V> draft, EntryCodec<K, V> codec, BackingStore<K, V> store) {
        this.draft = draft;
        this.codec = codec;
        this.store = store;
        draft.value = draft.current();
        mayLoad = draft.value == null && store.readsThrough();
    }

    @Override
    public K getKey() {
        return draft.key;
    }

    @Override
    public boolean exists() {
        return draft.value != null;
    }

    @Override
    public @Nullable V getValue() {
        if (mayLoad) {
            V value = store.load(draft.key);
            mayLoad = false;
            if (value != null) {
                draft.loaded(codec.checked(value));
                loaded = true;
            }
        } else if (draft.action == Draft.Action.NONE && exists()) {
            draft.action = Draft.Action.ACCESS;
        }
        return draft.value;
    }

    @Override
    public void setValue(V value) {
        draft.put(codec.checked(value));
        mayLoad = false;
    }

    @Override
    public void remove() {
        boolean undoesCreation =
                draft.action == Draft.Action.PUT && draft.found() == null && !loaded;
        draft.remove();
        mayLoad = false;
        if (undoesCreation) {
            draft.action = Draft.Action.NONE;
        }
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        return CacheErrors.unwrap(this, type);
    }
}

package io.mpreg.it.probe.depot;

import io.mpreg.api.lock.MpregLocked;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

/** A locked method with a plain read, which a shared cache of entities may answer. */
@ApplicationScoped
public class CachingDepot {
    @PersistenceContext EntityManager entities;

    @Transactional
    @MpregLocked("parcel.{id}")
    public void count(String id) {
        entities.find(Parcel.class, id).scanned();
    }

    /** Reads with a lock, which does not help the other method. */
    public Parcel load(String id) {
        return entities.find(Parcel.class, id, LockModeType.PESSIMISTIC_WRITE);
    }
}

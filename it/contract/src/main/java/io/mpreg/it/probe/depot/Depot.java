package io.mpreg.it.probe.depot;

import io.mpreg.api.lock.MpregLocked;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

/** The sample of {@code docs/how-to/locks.md}. */
@ApplicationScoped
public class Depot {
    @PersistenceContext EntityManager entities;

    @Transactional
    @MpregLocked("parcel.{id}")
    public void count(String id) {
        Parcel parcel = entities.find(Parcel.class, id, LockModeType.PESSIMISTIC_WRITE);
        parcel.scanned();
    }
}

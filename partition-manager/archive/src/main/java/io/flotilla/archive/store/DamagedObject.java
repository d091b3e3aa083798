package io.flotilla.archive.store;

/** The store works, but an object is missing or has the wrong bytes. */
public final class DamagedObject extends StoreException {
    private static final long serialVersionUID = 1L;

    /** @param finding completes "the object ..." */
    public DamagedObject(String key, String finding) {
        super("the object " + key + " " + finding + "; check whether something other than Flotilla changes the store");
    }
}

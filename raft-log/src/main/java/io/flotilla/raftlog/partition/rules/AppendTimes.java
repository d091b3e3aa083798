package io.flotilla.raftlog.partition.rules;

import io.flotilla.raftlog.clock.SteadyClock;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * By when the records of a log had been appended, by the steady time of its entries. What records tell of themselves is a
 * matter of their producers' clocks, by which none may be deleted. Immutable.
 *
 * <p>A leader's clock may have been wrong, ahead or behind, which shows only later. So marks are kept as they were stamped, and
 * who asks says what time it is: those that cannot be are passed over for the next one, by which the records had been appended
 * as well.
 *
 * <p>There is a mark for about each minute at first. When there are too many, every other one goes, so that older times are
 * known less exactly: a few percent too late.
 *
 * @param marks  oldest first; nothing is known of records before the first one
 * @param newest the end of the log
 */
public record AppendTimes(List<Mark> marks, Mark newest) {
    /** So many take 4 KiB of a checkpoint. */
    static final int MARKS_MAX = 256;

    private static final long INTERVAL_MILLIS = 60_000;

    /** Those of a log whose entries do not count for it. */
    public static final AppendTimes NONE = new AppendTimes(List.of(), new Mark(0, 0));

    /**
     * All records below an offset were appended by then.
     *
     * @param millis milliseconds since the epoch
     */
    public record Mark(long endOffset, long millis) {}

    public AppendTimes {
        marks = List.copyOf(marks);
    }

    /** Those of a log whose entries count from now on. */
    public static AppendTimes beginningAt(long endOffset, long millis) {
        Mark first = new Mark(endOffset, millis);
        return new AppendTimes(List.of(first), first);
    }

    /** With another end of the log; NONE stays as it is. */
    public AppendTimes with(long endOffset, long millis) {
        if (marks.isEmpty()) {
            return this;
        }
        boolean fellBack = newest.millis - millis >= INTERVAL_MILLIS; // by more than leaders' clocks differ
        Mark next = new Mark(endOffset, fellBack ? millis : Math.max(millis, newest.millis));
        if (!fellBack && Math.abs(next.millis - marks.get(marks.size() - 1).millis) < INTERVAL_MILLIS) {
            return new AppendTimes(marks, next);
        }
        List<Mark> more = new ArrayList<>(marks);
        more.add(newest);
        return new AppendTimes(more.size() > MARKS_MAX ? everyOther(more) : more, next);
    }

    private static List<Mark> everyOther(List<Mark> marks) {
        List<Mark> left = new ArrayList<>();
        for (int i = 0; i < marks.size(); i += 2) {
            left.add(marks.get(i));
        }
        return left;
    }

    /** Those of a log that begins with this offset. */
    public AppendTimes from(long startOffset) {
        int first = 0;
        while (first + 1 < marks.size() && marks.get(first + 1).endOffset <= startOffset) {
            first++;
        }
        if (first == 0) {
            return this;
        }
        List<Mark> left = new ArrayList<>(marks.subList(first, marks.size()));
        // What is left came after all that is dropped, which is remembered in case a leader's clock was behind since.
        long latest =
                marks.stream().limit(first + 1L).mapToLong(Mark::millis).max().orElseThrow();
        left.set(0, new Mark(left.get(0).endOffset, latest));
        return new AppendTimes(left, newest);
    }

    /**
     * By when all records below an offset had been appended, in milliseconds since the epoch: now, if nothing else is known of
     * the last of them. Empty if they were there before the first mark.
     */
    OptionalLong of(long endOffset, long nowMillis) {
        if (marks.isEmpty() || endOffset <= marks.get(0).endOffset) {
            return OptionalLong.empty();
        }
        long latest = Long.MIN_VALUE; // what follows was appended later, even if its leader's clock was behind
        for (Mark mark : marks) {
            if (canBe(mark, nowMillis)) {
                latest = Math.max(latest, mark.millis);
                if (endOffset <= mark.endOffset) {
                    return OptionalLong.of(latest);
                }
            }
        }
        boolean known = endOffset <= newest.endOffset && canBe(newest, nowMillis);
        return OptionalLong.of(known ? Math.max(latest, newest.millis) : nowMillis);
    }

    /** Returns how many milliseconds ago a record was appended, at least; 0 if nothing is known. */
    public long ageOf(long offset, long nowMillis) {
        long beforeAll = marks.isEmpty() || !canBe(marks.get(0), nowMillis) ? nowMillis : marks.get(0).millis;
        return nowMillis - of(offset + 1, nowMillis).orElse(beforeAll);
    }

    /** Returns an offset before which all records are older than so many milliseconds. */
    public long olderThan(long ageMillis, long nowMillis) {
        return Stream.concat(marks.stream(), Stream.of(newest))
                .mapToLong(Mark::endOffset)
                .takeWhile(end -> ageOf(end - 1, nowMillis) > ageMillis)
                .max()
                .orElse(0);
    }

    private static boolean canBe(Mark mark, long nowMillis) {
        return mark.millis <= nowMillis
                && (mark.millis >= SteadyClock.EARLIEST_MILLIS || nowMillis < SteadyClock.EARLIEST_MILLIS);
    }

    /** Whether the last records were stamped by a clock that was wrong, so that they do not age until another entry follows. */
    public boolean needsAnother(long nowMillis) {
        return !marks.isEmpty() && !canBe(newest, nowMillis) && Math.abs(newest.millis - nowMillis) >= INTERVAL_MILLIS;
    }
}

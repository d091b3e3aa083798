package io.flotilla.broker.access;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.broker.access.Audit.Lack;
import io.flotilla.metadata.access.Access;
import io.flotilla.metadata.access.Principal;
import io.flotilla.metadata.access.ScramKeys;
import io.flotilla.metadata.access.ScramMechanism;
import io.flotilla.metadata.access.User;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * This class logs users in by password. Attempts of one address for one user take turns, and a wrong one keeps its turn for a
 * pause, so that guessing is slow however many connections guess. Equal attempts share a turn: a thousand clients that come
 * back at once cost one check for each user.
 */
public final class Logins {
    /** Different passwords that wait for one address and user. */
    private static final int TURNS_MAX = 8;

    /** Pairs of address and user that have attempts under way. */
    static final int LINES_MAX = 4_096;

    /** Longer names and passwords are nobody's. */
    private static final int TEXT_CHARS_MAX = 4_096;

    private record Who(String user, String host) {}

    /** The attempts of one address for one user, by the marks of their passwords. */
    private static final class Line {
        private final Map<String, CompletableFuture<Principal>> turns = new LinkedHashMap<>();
        private CompletableFuture<?> last = CompletableFuture.completedFuture(null);
    }

    private final Supplier<Access> access;
    private final Passwords passwords;
    private final Audit audit;
    private final Executor checker;
    private final Executor later;

    @GuardedBy("this")
    private final Map<Who, Line> lines = new HashMap<>();

    /**
     * @param checker runs slow checks; it gets at most one for each line at a time
     * @param later   runs a task after the pause that a wrong password costs
     */
    Logins(Supplier<Access> access, Passwords passwords, Audit audit, Executor checker, Executor later) {
        this.access = access;
        this.passwords = passwords;
        this.audit = audit;
        this.checker = checker;
        this.later = later;
    }

    /** Fails with NOT_AUTHENTICATED, in the same words for an unknown user and a wrong password, or with OVERLOADED. */
    public CompletableFuture<Principal> byPassword(String user, String password, String host) {
        if (user.length() > TEXT_CHARS_MAX || password.length() > TEXT_CHARS_MAX) {
            return failed(user, host).thenCompose(CompletableFuture::failedFuture);
        }
        Who who = new Who(user, host);
        User known = access.get().users().get(user);
        boolean remembered = known != null && passwords.remembers(known, password);
        String mark = HexFormat.of().formatHex(passwords.markOf(password));
        synchronized (this) {
            Line line = lines.get(who);
            if (line == null && remembered) {
                return CompletableFuture.completedFuture(Principal.user(user));
            }
            CompletableFuture<Principal> same = line == null ? null : line.turns.get(mark);
            if (same != null) {
                return same.copy();
            }
            if (line == null ? lines.size() >= LINES_MAX : line.turns.size() >= TURNS_MAX) {
                return CompletableFuture.failedFuture(
                        new Refused(ErrorCode.OVERLOADED, "too many logins wait at this broker; retry after a pause"));
            }
            return queue(who, mark, password).copy();
        }
    }

    @GuardedBy("this")
    private CompletableFuture<Principal> queue(Who who, String mark, String password) {
        Line line = lines.computeIfAbsent(who, first -> new Line());
        CompletableFuture<Principal> turn = new CompletableFuture<>();
        CompletableFuture<?> before = line.last;
        line.turns.put(mark, turn);
        line.last = turn;
        var unused = before.handle((done, failure) -> who)
                .thenComposeAsync(ready -> check(who, password), checker)
                .whenComplete((principal, failure) -> {
                    leave(who, mark);
                    if (failure == null) {
                        turn.complete(principal);
                    } else {
                        turn.completeExceptionally(failure);
                    }
                });
        return turn;
    }

    private synchronized void leave(Who who, String mark) {
        lines.computeIfPresent(who, (same, line) -> {
            line.turns.remove(mark);
            return line.turns.isEmpty() ? null : line;
        });
    }

    /** The pause begins before the check, so that its length does not tell whether there is such a user. */
    private CompletableFuture<Principal> check(Who who, String password) {
        CompletableFuture<Void> pause = CompletableFuture.runAsync(() -> {}, later);
        User known = access.get().users().get(who.user());
        if (known != null && passwords.proves(known, password)) {
            return CompletableFuture.completedFuture(Principal.user(who.user()));
        }
        return pause.thenApplyAsync(
                over -> {
                    // A user that was made at another broker a moment ago has arrived by now.
                    User now = access.get().users().get(who.user());
                    if (now != null && !now.equals(known) && passwords.proves(now, password)) {
                        return Principal.user(who.user());
                    }
                    throw wrong(who.user(), who.host());
                },
                checker);
    }

    /** Gives SCRAM the user's keys, or for an unknown user some that look like them. */
    public ScramKeys keysOf(String user, ScramMechanism mechanism) {
        User known = access.get().users().get(user);
        ScramKeys keys = known == null ? null : known.keys().get(mechanism);
        return keys == null ? passwords.decoyOf(user, mechanism) : keys;
    }

    /** Audits a login that has failed, and tells after the pause what the client is to hear. */
    public CompletableFuture<Refused> failed(String user, String host) {
        Refused refusal = wrong(user, host);
        return CompletableFuture.supplyAsync(() -> refusal, later);
    }

    /** An unknown name is not written down: it may be a password that was typed into the wrong field. */
    private Refused wrong(String user, String host) {
        String whose = access.get().users().containsKey(user)
                ? "a wrong password of User:" + Audit.shown(user)
                : "a login of an unknown user";
        audit.refused(Lack.LOGIN, whose + " host=" + host);
        return new Refused(
                ErrorCode.NOT_AUTHENTICATED,
                "the user is unknown or the password is wrong; correct them, or have a new password set with"
                        + " `flotilla user create --replace`");
    }
}

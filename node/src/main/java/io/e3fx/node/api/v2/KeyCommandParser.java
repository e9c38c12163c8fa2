package io.e3fx.node.api.v2;

import io.e3fx.node.v2.Content;
import io.e3fx.node.v2.Deletion;
import io.e3fx.node.v2.Expiry;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyPath;
import io.e3fx.node.v2.V2Condition;
import java.time.Instant;
import java.util.Optional;

/**
 * Converts a v2 write request into a command. The rules follow etcd's behaviour in the recorded case
 * create-ignores-compare and the recorded cases of the "compare" group.
 */
final class KeyCommandParser {
    private KeyCommandParser() {}

    static KeyCommand put(KeyPath key, KeyParameters parameters, Instant now) {
        Expiry expiry = expiry(parameters, now);
        Optional<Boolean> prevExist = parameters.prevExist();
        if (prevExist.isPresent() && !prevExist.get()) {
            return new KeyCommand.Create(key, content(parameters), expiry);
        }
        Optional<V2Condition> condition = parameters.condition();
        if (condition.isPresent()) {
            return new KeyCommand.CompareAndSwap(key, condition.get(), fileContent(parameters), expiry);
        }
        return prevExist.isPresent()
                ? new KeyCommand.Update(key, fileContent(parameters), expiry)
                : new KeyCommand.Set(key, contentForSet(parameters), expiry);
    }

    static KeyCommand post(KeyPath directory, KeyParameters parameters, Instant now) {
        return new KeyCommand.CreateInOrder(directory, content(parameters), expiry(parameters, now));
    }

    static KeyCommand delete(KeyPath key, KeyParameters parameters) {
        Optional<V2Condition> condition = parameters.condition();
        if (condition.isPresent()) {
            return new KeyCommand.CompareAndDelete(key, condition.get());
        }
        Deletion ofDirectory = parameters.isDir() ? Deletion.EMPTY_DIRECTORY : Deletion.FILE;
        Deletion deletion = parameters.isRecursive() ? Deletion.RECURSIVE : ofDirectory;
        return new KeyCommand.Delete(key, deletion);
    }

    private static Content contentForSet(KeyParameters parameters) {
        return parameters.isDir() && parameters.isRefresh() ? new Content.FolderInPlace() : content(parameters);
    }

    private static Content content(KeyParameters parameters) {
        return parameters.isDir() ? new Content.Folder() : fileContent(parameters);
    }

    private static Content.FileContent fileContent(KeyParameters parameters) {
        return parameters.isRefresh() ? new Content.Same() : new Content.Value(parameters.value());
    }

    private static Expiry expiry(KeyParameters parameters, Instant now) {
        return parameters.ttlSeconds().isPresent()
                ? Expiry.after(parameters.ttlSeconds().getAsLong(), now)
                : Expiry.NEVER;
    }
}

/** Presence for the lifetime of a component. */
"use client";
import { type CopseError, isCopseError, liveStore } from "@copse/client";
import {
  type Participant,
  type PresenceOptions,
  presence,
  type Room,
} from "@copse/recipes/presence";
import { nanoid } from "nanoid";
import { useEffect, useRef, useState } from "react";
import { useClientFor } from "./context.ts";
import { never } from "./opening.ts";
import { type StoreState, useStore } from "./store.ts";

const noParticipants = liveStore<readonly Participant<never>[]>([], never);

/** Enters the room at `path`, and returns the other participants. */
export function usePresence<User>(
  path: string,
  options: PresenceOptions<User>,
): StoreState<readonly Participant<User>[]> {
  const copse = useClientFor("usePresence");
  // Strict mode mounts components twice.
  const [ownId] = useState(() => nanoid(12));
  const id = options.id || ownId;
  const [room, setRoom] = useState<Room<User> | null>(null);
  const [error, setError] = useState<CopseError | null>(null);
  const text = JSON.stringify(options.user);
  const published = useRef(text);
  const [attempt, setAttempt] = useState(0);
  const isRefused = !room && error;
  // biome-ignore lint/correctness/useExhaustiveDependencies: enters again only for another room
  useEffect(() => {
    if (!copse) return;
    published.current = text;
    let isHere = true;
    const entering = presence(copse, path, { ...options, id });
    entering.then(
      (entered) => isHere && setRoom(entered),
      (reason) => isHere && isCopseError(reason) && setError(reason),
    );
    return () => {
      isHere = false;
      setRoom(null);
      setError(null);
      entering.then((entered) => entered.close()).catch(() => {});
    };
  }, [copse, path, id, attempt]);
  useEffect(() => {
    if (isRefused && published.current !== text) setAttempt((last) => last + 1);
  }, [isRefused, text]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the text is the user
  useEffect(() => {
    if (!room || published.current === text) return;
    published.current = text;
    room.update(options.user).then(
      () => setError(null),
      (reason) => isCopseError(reason) && setError(reason),
    );
  }, [room, text]);
  const shown = useStore(room?.others ?? noParticipants);
  return error ? { ...shown, status: "failed", error } : shown;
}

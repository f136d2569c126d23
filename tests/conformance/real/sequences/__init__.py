"""Plays random sequences of changes on the real controllers. README.md explains how."""

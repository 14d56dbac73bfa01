"""Entries of HAR files."""

import json

API = "http://127.0.0.1:7070/api/v1"
PROJECT = {"id": 1, "name": "Tea", "description": "d", "accountId": 123, "dateCreated": "2026-01-01T00:00:00Z"}


def entry(path="/projects/1", data=PROJECT, **response):
    content = {"mimeType": "application/json", "text": json.dumps({"success": True, "data": data})}
    request = {"method": "GET", "url": API + path, "headers": [{"name": "X-Account-ID", "value": "123"}]}
    return {"request": request, "response": {"status": 200, "content": content, **response}}

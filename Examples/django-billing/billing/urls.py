from django.urls import path

from . import views

urlpatterns = [path("hooks/due", views.due)]
